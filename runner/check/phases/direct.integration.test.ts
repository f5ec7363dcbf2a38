import { Map, Record } from 'immutable'
import { expect, test } from 'vitest'
import { type NodeId, type ViewOf, vocabulary } from '../../../kernel/index.js'
import { always, finallyHolds, type Property } from '../../../properties/kinds/index.js'
import { suite } from '../../../properties/kinds/suite.js'
import { checkInProcess } from '../../../test/api/check-in-process.js'
import { PHASE_BUDGETS } from '../budgets.js'
import type { CheckFlags } from '../options.js'

const { role, next, send, complete, protocol } = vocabulary<{
  role: 'replica'
  message: { type: 'put'; at: number }
  operation: { f: 'write' }
  config: { writers: NodeId[][] }
}>()
const Replica = Record({ versions: Map<NodeId, number>() })

const store = protocol({
  name: 'store',
  roles: {
    replica: role({
      init: () => Replica(),
      invoke: {
        write(state, { id }, { self, nodes }) {
          const at = (state.versions.max() ?? 0) + 1
          const puts = nodes.replica.filter((to) => to !== self).map((to) => send(to, { type: 'put', at }))
          return next(state.setIn(['versions', self], at), complete(id), ...puts)
        },
      },
      receive: { put: (state, { from, at }) => next(state.setIn(['versions', from], at)) },
    }),
  },
  cluster: () => ({ replica: 3 }),
  network: { order: 'fifo' },
  configs: {
    alone: { writers: [['replica1']] },
    tied: { writers: [['replica1', 'replica1'], ['replica2']] },
  },
  workload: ({ writers }) => writers.map((client) => client.map((at) => ({ f: 'write' as const, at }))),
})
type View = ViewOf<typeof store>

const versionsAreSmall = always<View>('versions are small', ({ nodes }) =>
  nodes.replica.every(({ versions }) => versions.every((version) => version <= 3)),
)

async function checkStore(properties: Property<View>[], flags: Partial<CheckFlags> = {}, stopAfter?: 'bounded') {
  const directRuns: string[] = []
  const shown: string[] = []
  const { outcomes } = await checkInProcess(suite(store, properties as never), flags, {
    stopAfter,
    onAnswer(job) {
      if (job.type === 'direct') directRuns.push(`${job.target.config} ${job.steps}`)
    },
    onViolations({ counterexamples, awaitsAdvice }) {
      if (awaitsAdvice) shown.push(...counterexamples.keys())
    },
  })
  const verdicts = outcomes.map((outcome) => outcome.properties.map(({ verdict }) => verdict))
  return { directRuns, shown, verdicts, outcomes }
}

const { quick: QUICK, default: FULL } = PHASE_BUDGETS.direct

test('every configuration starts with direct runs, and each proof gets the full ones, even with --quick', async () => {
  const { directRuns, verdicts } = await checkStore([versionsAreSmall], { quick: true })
  expect(verdicts).toEqual([['valid'], ['valid']])
  expect(directRuns).toEqual([`alone ${QUICK}`, `alone ${FULL}`, `tied ${QUICK}`, `tied ${FULL}`])
})

test('a quick pass without a proof gets the quick direct runs', async () => {
  const { directRuns, verdicts } = await checkStore([versionsAreSmall], { quick: true, states: 0 })
  expect(verdicts).toEqual([['valid'], ['valid']])
  expect(directRuns).toEqual([`alone ${QUICK}`, `tied ${QUICK}`])
})

test('a proof is withdrawn if a stop leaves no time for its direct runs', async () => {
  const { directRuns, outcomes } = await checkStore([versionsAreSmall], {}, 'bounded')
  expect(directRuns).toEqual([`alone ${QUICK}`])
  expect(outcomes[0]!.searched!.requested.isComplete).toBe(true)
  expect(outcomes[0]!.properties[0]).toMatchObject({ verdict: 'unknown', cause: 'interrupted' })
})

test('a tie that few runs show is not proved away', async () => {
  const winnerOf = ({ versions }: View['nodes']['replica'][number]) => versions.keySeq().maxBy((id) => versions.get(id))
  const agree = finallyHolds<View>('replicas agree', ({ nodes }) => new Set(nodes.replica.map(winnerOf)).size === 1)
  const { verdicts } = await checkStore([agree])
  expect(verdicts).toEqual([['valid'], ['unknown']])
})

test('a real violation in a later configuration is shown after quick direct runs', async () => {
  const single = always<View>('one writer', ({ nodes }) => nodes.replica.every(({ versions }) => versions.size < 2))
  const { directRuns, shown, verdicts } = await checkStore([single], { bail: true })
  expect(verdicts).toEqual([['unknown'], ['invalid']])
  expect(shown).toEqual(['one writer'])
  expect(directRuns).toEqual([`alone ${QUICK}`, `tied ${QUICK}`])
})

test.each([false, true])('a violation that only searches have is not shown, with bail: %s', async (bail) => {
  const ownComesFirst = always<View>('a first write keeps its place', ({ nodes }) => {
    const { versions } = nodes.replica[1]!
    return versions.get('replica2') !== 1 || versions.keySeq().first() === 'replica2'
  })
  const { shown, verdicts } = await checkStore([ownComesFirst, versionsAreSmall], { bail })
  expect(shown).toEqual([])
  expect(verdicts[1]).toEqual(['unknown', 'valid'])
})

test('a predicate that collects something only in a later configuration gets direct runs before it is searched there', async () => {
  const seen = new Set<number>()
  const collects = always<View>('collects', ({ nodes }) => {
    const version = nodes.replica[1]!.versions.get('replica2')
    return (version === undefined ? seen : seen.add(version)).size < 2
  })
  const { shown, outcomes } = await checkStore([collects])
  expect(shown).toEqual([])
  expect(outcomes[1]!.properties[0]).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining("'seen'") })
})

test('so does one whose source does not show that, because it collects in a closure', async () => {
  const collector = (seen: Set<number>) => (version: number) => seen.add(version).size
  const countVersions = collector(new Set())
  const collects = always<View>('collects', ({ nodes }) => {
    const version = nodes.replica[1]!.versions.get('replica2')
    return version === undefined || countVersions(version) < 2
  })
  const { shown, verdicts } = await checkStore([collects])
  expect([shown, verdicts[1]]).toEqual([[], ['unknown']])
})
