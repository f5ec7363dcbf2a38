import { expect, test } from 'vitest'
import { protocolUsuallyCalled, withCatalogueName } from './usual-names.js'

test.each([
  ['2PC', 'two-phase-commit'],
  ['Two Phase Commit', 'two-phase-commit'],
  ['LWW', 'multi-leader'],
  ['Raft', 'raft'],
  ['abd', undefined],
  ['raft-lease', undefined],
  ['constructor', undefined],
])('%s usually means %s', (name, protocol) => {
  expect(protocolUsuallyCalled(name)).toBe(protocol)
})

test('only the part before a planted bug is replaced', () => {
  expect(withCatalogueName('2pc/saga')).toBe('two-phase-commit/saga')
  expect(withCatalogueName('specs/two-phase-commit')).toBe('specs/two-phase-commit')
})
