import { expect, test } from 'vitest'
import { raft } from '../../models/raft/index.js'
import { counters } from '../../test/protocols/minimal.js'
import { areAllProved } from './proof.js'

const properties = [{ name: 'safe', kind: 'always', expected: 'holds', verdict: 'valid' }]

test.each([
  ['an own model', 'verified', true, counters()],
  ['an own model', 'assumed', false, counters()],
  ['a shipped model', 'assumed', true, raft],
] as const)('%s with a declaration that is %s has proved: %s', (_, status, proved, protocol) => {
  const declarations = [{ name: 'node.symmetric', reduction: 'symmetry', status }] as const
  expect(areAllProved({ target: { protocol }, properties } as never, declarations, () => true)).toBe(proved)
})
