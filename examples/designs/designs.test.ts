import { expect, test } from 'vitest'
import { exhaustMachine } from '../../test/searches/machines.js'
import { compactionSuite } from './compaction.js'
import { migrationSuite } from './migration.js'

test.each([
  { suite: migrationSuite, config: 'trusts-mirroring', cause: 'Crash(app1)' },
  { suite: compactionSuite, config: 'late-pin', cause: 'compactor.Delete' },
])('$suite.machine.name is correct, and $config has the bug that its header describes', ({ suite, config, cause }) => {
  expect(exhaustMachine(suite).properties.map(({ verdict }) => verdict)).toEqual(suite.properties.map(() => 'valid'))
  const violated = exhaustMachine(suite, { config }).properties.filter(({ verdict }) => verdict !== 'valid')
  expect(violated.map(({ name }) => name)).toEqual([suite.properties[0]!.name])
  expect(violated[0]!.counterexample!.map(({ action }) => action)).toContain(cause)
})
