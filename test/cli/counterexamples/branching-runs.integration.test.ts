/** Reports on models whose steps have several outcomes. */
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

test.each([
  ['outcomes of one action', '({ n: 0 })'],
  ['initial states', '[{ n: 1 }, { n: 2 }]'],
])('different %s are different runs', async (_, init) => {
  const file = fileWith(
    `import { oneOf, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
const fork = variables(() => ({ n: oneOf(0, 1, 2) })).machine({
  name: 'fork',
  configs: { only: {} },
  init: () => ${init},
  actions: () => ({ Go: ({ n }) => n === 0 && [{ n: 1 }, { n: 2 }] }),
})
export const checks = machineSuite(fork, [
  always('not 1', ({ n }) => n !== 1),
  always('even', ({ n }) => n % 2 === 0),
  always('not 2', ({ n }) => n !== 2),
])`,
    'fork.ts',
  )
  const { stdout } = await quickly(`exhaust ${file} --no-database --verbose`)
  expect(stdout).toContain('This run also violates: even.')
  expect(stdout).toMatch(/Also violated, in \d steps?: not 2/)
})

const treeWith = (guard: string) =>
  fileWith(
    `import { finallyHolds, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, choose, protocol } = vocabulary()
const Walker = Record({ at: 1 })
const moveTo = (at) => next(Walker({ at }), send('walker', { type: 'go' }))
const go = (state) => {
  ${guard}
  if (state.at === 2 || state.at > 4_000) return next(state)
  return choose({ left: moveTo(2 * state.at), right: moveTo(2 * state.at + 1) })
}
const tree = protocol({
  name: 'tree',
  roles: { walker: role({ init: () => moveTo(1), receive: { go } }) },
  cluster: () => ({ walker: 1 }),
  configs: { only: {} },
  workload: () => [],
})
export const checks = suite(tree, [finallyHolds('moved', ({ nodes }) => nodes.walker[0].at > 1)])`,
    'tree.ts',
  )

test('the steps to an error name their choices', async () => {
  const { stderr } = await quickly(`exhaust ${treeWith('if (state.at === 6) return state')} --no-database`)
  expect(stderr).toMatch(/1 +deliver go .*\[right\]\n +2 +deliver go .*\[left\]/)
})

test.each(['check --runs 20', 'exhaust'])('%s says that a limited search samples progress', async (command) => {
  const { stdout } = await quickly(`${command} ${treeWith('')} --states 50 --no-database`)
  expect(stdout.replace(/\s+/g, ' ')).toContain('whether a run can finish from every state')
})
