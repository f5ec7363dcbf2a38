import { expect, test } from 'vitest'
import { arrowStartBefore, excerptOf } from './excerpt.js'

const FILE = `import { a } from 'b'

/** Counts. */
export const counting = variant(base, 'counting', {
  server: { receive: { ping: (state) => next(state) } },
})
const server = role({
  init: () => State(),
  receive: {
    ping: (state) => next(state),
    pong: (state) => next(state),
    // Says nothing of ")".
    stop: (state, { reason }) =>
      next(
        state.set('reason', reason),
        cancelTimer(')'),
      ),
  },
})
`.split('\n')

/** Returns the excerpt of the function that starts at the text `first` and ends with the token `last`. */
function excerpt(first: string, last: string) {
  const line = FILE.findIndex((text) => text.includes(first))
  const end = FILE.findIndex((text, i) => i >= line && text.includes(last))
  return excerptOf(
    FILE,
    { line, column: FILE[line]!.indexOf(first) },
    { line: end, column: FILE[end]!.lastIndexOf(last) },
  )
}

test('shows a function with its enclosing statement, if that is short, and the comment above it', () => {
  expect(excerpt('(state) => next(state) } }', 'state')).toEqual({
    line: 5,
    last: 5,
    from: 3,
    text: FILE.slice(2, 6).join('\n'),
  })
})

test('ends a function where its brackets balance, ignoring brackets in strings', () => {
  expect(excerpt('(state, { reason })', "')'")).toEqual({
    line: 13,
    last: 17,
    from: 12,
    text: FILE.slice(11, 17).join('\n'),
  })
})

test('shows only the function from a minified line, and truncates a long one', () => {
  const line = `var a=1;${'b();'.repeat(200)}f=(s)=>s;c()`
  const column = line.indexOf('(s)')
  const end = { line: 0, column: line.indexOf('s;c') }
  expect(excerptOf([line], { line: 0, column }, end).text).toBe('(s)=>s')
  const long = `f=(s)=>{${'b();'.repeat(9000)}}`
  const { text } = excerptOf([long], { line: 0, column: 2 }, { line: 0, column: long.length - 1 })
  expect([text.length, text.at(-1)]).toEqual([8001, '…'])
})

test('shows the first lines of a very long function, and counts the rest', () => {
  const lines = ['function f() {', ...Array.from({ length: 500 }, (_, i) => `  g(${i})`), '}']
  const { text, more } = excerptOf(lines, { line: 0, column: 0 }, { line: 501, column: 0 })
  expect([text.split('\n').length, more]).toEqual([200, 302])
})

test.each([
  ['a parameter', 'const f = ^(|a) => a'],
  ['a destructured parameter', 'init: ^({ |a }) => a'],
  ['a parameter on the next line', 'const f = ^<T>(\n  |a: T,\n) => a'],
  ['the body', 'init: ^(): State => (|{ a: 1 })'],
  ['its own start', 'const f = ^|a => a'],
])('an arrow function is found from %s', (_, marked) => {
  const positionOf = (mark: string, text: string) => {
    const before = text.slice(0, text.indexOf(mark)).split('\n')
    return { line: before.length - 1, column: before.at(-1)!.length }
  }
  const lines = marked.replace(/[|^]/g, '').split('\n')
  const mapped = positionOf('|', marked.replace('^', ''))
  expect(arrowStartBefore(lines, mapped)).toEqual(positionOf('^', marked))
})
