/** The playground's compiler removes the types of a model and nothing else, or refuses it. */
import { expect, test } from 'vitest'
import { stripTypes } from '../../site/playground/worker/strip-types.js'
import { filesBelow } from '../tidy/source.js'

const withoutSpacing = (code: string): string => code.replace(/[\s;]/g, '')

test.each([
  ['let a!: number', 'let a'],
  ['const f = async <\nT,>(a?, b?: T): {\na: 1 } => a', 'const f = async (a, b) => a'],
  ['function f(this: Node, a?) {}', 'function f(a) {}'],
  ['(a /* as */) as const; (a as any) = b!.c!<1>()', '(a /* as */); (a) = b.c()'],
  [
    'abstract class A<T> extends B<T> implements C, D { private static readonly x?: T; readonly readonly = 1; abstract y: 1 }',
    'class A extends B { static x; readonly = 1 }',
  ],
  ["import { Json, type View, next } from 'a'; next.Json as Json", "import { next } from 'a'; next.Json"],
  ["import { Json } from 'a'; import 'b'; let a: Json", "import 'b'; let a"],
  ["import { a } from 'a'; type B = 1; export { a, B }", "import { a } from 'a'; export { a, }"],
  ["export { a, type B } from 'a'; export type * from 'b'", "export { a, } from 'a'"],
])('%s compiles', (source, expected) => {
  expect(withoutSpacing(stripTypes(source).code)).toBe(withoutSpacing(expected))
})

test.each(['3 - 1 as number / 2', 'const f = () => <Empty>{}'])(
  '%s is refused, as its meaning would change',
  (source) => {
    expect(() => stripTypes(source)).toThrow('cannot compile this faithfully')
  },
)

test('an offset of the output leads back to the source', () => {
  const source = 'enum Level { Low }\ntype A = {\n  a: 1\n}\nconst a: A = misspelt'
  const { code, toSource } = stripTypes(source)
  expect(toSource(code.indexOf('misspelt'))).toBe(source.indexOf('misspelt'))
})

test('every file of the shipped models compiles', { tags: ['long'] }, () => {
  const sources = filesBelow(new URL('../../', import.meta.url), /\.ts$/, 'models/')
  expect(sources.length).toBeGreaterThan(200)
  for (const { path, text } of sources) expect(() => stripTypes(text), path).not.toThrow()
})
