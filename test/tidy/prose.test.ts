/** Modules pass data to each other. None may recover it from the wording of another's sentences. */
import { expect, test } from 'vitest'
import { codeOf, filesBelow, isTest } from './source.js'

/** A pattern for the citation of a step or transaction, or a test or edit of a reason against a literal. */
const PARSES_PROSE =
  /[/( ]@\(?\\d|[/b]T\(\\d|\b(?:reason|why|note|sentence|interrupted)\??\.(?:startsWith|endsWith|includes|replace|replaceAll)\((?:['`][a-z]|\/\^?[a-z])/gi

test('no source file parses an explanation or a reason', () => {
  const found = filesBelow(new URL('../../', import.meta.url), /\.tsx?$/)
    .filter(({ path }) => !isTest(path))
    .flatMap((source) => (codeOf(source).match(PARSES_PROSE) ?? []).map((code) => `${source.path}: ${code}`))
  expect(found).toEqual([])
})

test.each([
  String.raw`text.matchAll(/@(\d+)/g)`,
  String.raw`text.matchAll(/\bT(\d+)\b/g)`,
  "reason.startsWith('vacuous')",
  "sentence.replace('lost power', 'lost its disk')",
])('the guard flags %s', (code) => {
  expect(code.match(PARSES_PROSE)).not.toBeNull()
})
