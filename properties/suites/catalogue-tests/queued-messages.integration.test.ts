/**
 * A law of the main families: a role that queues a message, and handles it from a timer, keeps the contract and its planted bugs.
 * So no bound, fairness, observer or property may depend on the kind of event that does the work.
 */
import { describe, expect, test } from 'vitest'
import { exhaustVerdictOf, searchOf } from '../../../explore/exhaustive/index.js'
import { Judge } from '../../../explore/judging/judge.js'
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, Run, type ScheduledEvent, System, type SystemOptions } from '../../../kernel/index.js'
import { orchestratedSaga } from '../../../models/orchestrated-saga/index.js'
import { QUEUE_TIMER, queueing } from '../../../test/suites/queueing.js'
import { sample } from '../../../test/suites/sampling.js'
import { settle } from '../../../traces/follow/index.js'
import { fingerprintOf, recordTrace } from '../../../traces/record.js'
import { replayTrace, systemOf } from '../../../traces/replay.js'
import { catalogue } from '../../index.js'
import { expectationIn } from '../../internal.js'
import { type AnyProperty, propertiesFor } from '../../kinds/index.js'

/** For each family, small configurations that together deliver every type of message. */
const CONFIGS: Readonly<Record<string, readonly (string | object)[]>> = {
  raft: ['logged-read', 'stale-pre-candidate', 'clerk-reads'],
  'quorum-store': ['lost-store', { replicas: 2, writeQuorum: 1, reads: 'repair' }],
  'multi-leader': ['last-write-wins'],
  'crdt-state': ['g-counter-wide'],
  'order-saga': ['confirmed-last', 'listeners-added', { publishing: 'outbox', topics: true, mayFail: [] }],
  'orchestrated-saga': ['calm', 'failing-compensation'],
  'two-phase-commit': ['coordinator-lost'],
  'idempotent-sink': ['daily-count', 'orders', 'two-runs'],
}
/** Its lemma compares what a step sends with the message that the step received. */
const TIED_TO_DELIVERY = ['no-origin-tag']
const RUNS = 100
const STATES = 2_000

function search(protocol: AnyProtocol, properties: readonly AnyProperty[], system: SystemOptions) {
  const checker = searchOf(protocol, properties, { system, untilDecided: true, limits: { states: STATES } })
  try {
    const report = checker.run()
    const verdicts = properties.map((property) => exhaustVerdictOf(property, report, 'holds', undefined))
    const namesWith = (verdict: string): string[] =>
      verdicts.flatMap((each) => (each.verdict === verdict ? each.name : []))
    return {
      isComplete: report.end === 'complete',
      violated: namesWith('invalid'),
      unknown: namesWith('unknown'),
      neverRan: report.never.handlersNever,
    }
  } finally {
    checker.release()
  }
}

const messageTypesOf = ({ definition: { roles } }: AnyProtocol): Record<string, string[]> =>
  Object.fromEntries(
    Object.entries(roles)
      .map(([role, { definition }]) => [role, Object.keys(definition.receive ?? {})] as const)
      .filter(([, types]) => types.length > 0),
  )

/** Takes the steps of a run of the base, and empties a queue as soon as it has a message. */
function followQueued(system: System, schedule: readonly ScheduledEvent[]): Run {
  const run = new Run(system)
  for (const event of schedule) {
    if (event.type !== 'deliver') {
      run.take(run.resolve(event)!)
      continue
    }
    const { choice, ...delivery } = event
    run.take(run.resolve(delivery) ?? run.resolve(event)!)
    const drain = run.resolve({ type: 'timeout', node: event.to, timer: QUEUE_TIMER, ...(choice && { choice }) })
    if (drain !== undefined) run.take(drain)
  }
  return run
}

test('a trace from before the ledgers saw timers still replays', () => {
  const protocol = queueing(orchestratedSaga as AnyProtocol, { payment: ['charge'] })
  const run = new Run(new System(protocol))
  settle(run, () => false)
  const trace = recordTrace(run, {
    modelFile: null,
    property: { name: 'any', kind: 'always' },
    minimality: 'unshrunk',
    origin: { seed: null, run: null, steps: run.length },
    why: [],
  })
  const steps = trace.steps.map((step) => (step.event.type === 'timeout' ? { ...step, observed: [] } : step))
  expect(steps).not.toEqual(trace.steps)
  const earlier = { ...trace, steps, fingerprint: fingerprintOf(trace.nodes, steps) }
  expect(replayTrace(earlier, systemOf(earlier, protocol)).length).toBe(run.length)
})

describe.each(Object.entries(CONFIGS))('%s', (name, configs) => {
  const suite = catalogue.find(({ protocol }) => protocol.name === name)!

  test('keeps its contract if any one type of message is queued', () => {
    const open = Object.entries(messageTypesOf(suite.protocol)).flatMap(([role, types]) =>
      types.map((type) => ({ role, type, handler: `${role}.receive.${type}` })),
    )
    for (const config of configs) {
      const promised = propertiesFor(suite, config).filter(
        (each) => !each.lemma && !isReachability(each) && expectationIn(suite, each, config).type === 'holds',
      )
      // Liveness takes most of the time, so only the first configuration has it.
      const contract = promised.filter((each) => config === configs[0] || !isLiveness(each))
      const base = search(suite.protocol, contract, { config })
      for (const each of open.filter(({ handler }) => !base.neverRan.includes(handler))) {
        const { role, type, handler } = each
        const found = search(queueing(suite.protocol, { [role]: [type] }), contract, { config })
        expect(found.violated, handler).toEqual([])
        if (found.isComplete) expect(base.unknown, handler).toEqual(expect.arrayContaining(found.unknown))
        if (!found.neverRan.includes(`${role}.timeout.${QUEUE_TIMER}`)) open.splice(open.indexOf(each), 1)
      }
    }
    expect(open, 'the types that were never taken from a queue').toEqual([])
  })

  test('keeps the planted bugs that a few runs find, if every message is queued', () => {
    const bugs = suite.variants.filter(({ protocol }) => !TIED_TO_DELIVERY.includes(protocol.variant!))
    const caught = bugs.flatMap(({ protocol, config, caughtBy }) => {
      const property = suite.properties.find((each) => each.name === caughtBy)!
      const alone = { ...suite, properties: [property] }
      const hit = sample(alone, { config, runs: RUNS, until: caughtBy }, protocol).found.get(caughtBy)
      return hit === undefined ? [] : { protocol, config, property, schedule: hit.run.schedule() }
    })
    expect(caught.length).toBeGreaterThanOrEqual(bugs.length / 2)
    for (const { protocol, config, property, schedule } of caught) {
      const judge = new Judge(new System(queueing(protocol, messageTypesOf(protocol)), { config }))
      const run = followQueued(judge.system, schedule)
      // The base may end with messages in flight that it declares obsolete.
      settle(run, () => judge.failsAt(run, property) !== undefined)
      expect(judge.failsAt(run, property), protocol.variant!).toBeDefined()
    }
  })
})
