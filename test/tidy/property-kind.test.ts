/** Applies the guard on the kinds of properties to the whole tree, and to examples. */
import { expect, test } from 'vitest'
import { comparesPropertyKind, KIND_NAMERS } from './property-kind.js'
import { filesBelow } from './source.js'

test('only the listed files compare the kind of a property by name', () => {
  const sources = filesBelow(new URL('../../', import.meta.url), /\.tsx?$/).filter(({ text }) => /kind/i.test(text))
  expect(sources.filter(({ path }) => !(path in KIND_NAMERS)).flatMap(comparesPropertyKind)).toEqual([])
  const listed = sources.filter((source) => source.path in KIND_NAMERS && comparesPropertyKind(source).length > 0)
  expect(listed.map(({ path }) => path)).toEqual(Object.keys(KIND_NAMERS))
})

test.each([
  "if (property.kind === 'always') f()",
  "all.filter(({ kind }) => kind !== 'sometimes')",
  "if ('step' === property?.kind) f()",
  "switch (property.kind) {\n  case 'finally':\n    f()\n}",
  "const LIVENESS = ['eventually', 'leadsTo']",
  "['history'].includes(property.kind)",
])('flags: %s', (text) => {
  expect(comparesPropertyKind({ path: 'cli/x.ts', text })).toHaveLength(1)
})

test.each([
  "const property = { kind: 'always', name, holds }",
  "if (appendfsync === 'always') f()",
  'if (property.kind === trace.property.kind) f()',
  "switch (command) {\n  case 'history':\n    f()\n}",
])('accepts: %s', (text) => {
  expect(comparesPropertyKind({ path: 'cli/x.ts', text })).toEqual([])
})
