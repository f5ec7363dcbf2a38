import { expect, test } from 'vitest'
import { System, vocabularyOf } from '../../../kernel/index.js'
import { eventOrder } from '../../../models/event-order/index.js'
import { impatientParticipant, twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { catalogue } from '../../../properties/index.js'
import { listRelaxations } from './milder-scenario.js'
import { findUnexplainedMiss } from './unexplained-miss.js'

const original = catalogue.find(({ protocol }) => protocol.name === 'two-phase-commit')!
const { next, variant } = vocabularyOf(twoPhaseCommit)

const missOf = (protocol: typeof twoPhaseCommit, faults = {}, config = 'willing') =>
  findUnexplainedMiss({ protocol, options: { config, faults }, seed: 1, depth: 200 }, original, () => false)

const waiting = variant(twoPhaseCommit, 'impatient-participant', {
  participant: { timeout: { decision: (state) => next(state) } },
})

test('a step that neither original takes may have made the bug harmless', () => {
  expect(missOf(waiting)).toBeUndefined()
  expect(missOf(waiting, { loss: 2 })).toBeUndefined()
})

test('a lower budget is named, although a step differs', () => {
  expect(missOf(waiting, { timeout: 1 })).toContain('a lower budget of timeout')
})

const withSettings = (settings: object) => ({ ...waiting, definition: { ...waiting.definition, ...settings } })

test.each([
  ['FIFO links', { network: { order: 'fifo' } }],
  ['fewer nodes of participant', { cluster: () => ({ coordinator: 1, participant: 1 }) }],
  ['fewer operations and fewer clients', { workload: () => [] }],
])('so is a scenario with %s', (text, settings) => {
  expect(missOf(withSettings(settings))).toContain(`with ${text};`)
})

test('so is another configuration, unless the copy has renamed it', () => {
  expect(missOf(waiting, {}, 'one-unwilling')).toContain('check it in willing')
  const configs = { renamed: waiting.definition.configs.willing }
  expect(missOf(withSettings({ configs }), {}, 'renamed')).toBeUndefined()
})

test('a renamed role is compared with the one that it replaces', () => {
  const { cluster } = new System(twoPhaseCommit)
  const { participant, ...others } = twoPhaseCommit.definition.roles
  const renamed = (reliable: boolean) => ({
    ...cluster,
    protocol: withSettings({ roles: { ...others, voter: participant } }),
    nodes: cluster.nodes.map((node) =>
      node.role === 'participant' ? { ...node, role: 'voter', definition: { ...node.definition, reliable } } : node,
    ),
  })
  expect(listRelaxations(renamed(false), cluster)).toEqual([])
  expect(listRelaxations(renamed(true), cluster)).toEqual(['a reliable participant'])
})

test.each([
  ['an earlier horizon', { horizon: 1 }],
  ['less clock skew', { skew: 0 }],
  ['less clock skew', { jumps: [1] }],
  ['a synchronous network', { synchronous: true }],
  ['punctual timers', { punctual: true }],
])('%s (%o) is milder, and its opposite is not', (text, change) => {
  const { cluster } = new System(eventOrder)
  const milder = { ...cluster, clock: { ...cluster.clock!, ...change } }
  expect(listRelaxations(milder, cluster)).toEqual([text])
  expect(listRelaxations(cluster, milder)).toEqual([])
})

test('a harsher scenario is no objection', () => {
  expect(missOf(withSettings({ cluster: () => ({ coordinator: 1, participant: 3 }) }))).toBeUndefined()
})

test('the steps of either original do not explain a miss', () => {
  expect(missOf(impatientParticipant)).toContain('from the original with this bug')
  expect(missOf({ ...twoPhaseCommit, variant: 'impatient-participant' })).toContain('from the correct original')
})
