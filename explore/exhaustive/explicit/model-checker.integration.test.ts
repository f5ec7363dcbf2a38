/** Verdicts of undecided and vacuous properties. */
import { expect, test } from 'vitest'
import type { HistoryChecker } from '../../../checkers/index.js'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { type AnyProperty, always, finallyHolds, history } from '../../../properties/kinds/index.js'
import { erased, ToyState, toy, toyWords } from '../../../test/protocols/minimal.js'
import { Steered } from '../../../test/protocols/runs.js'
import { releaseAfterTest, runAndRelease } from '../../../test/searches/release.js'
import { Judge } from '../../judging/judge.js'
import { type ProtocolSearchOptions, protocolChecker } from '../model/protocol-instance.js'
import { exhaustVerdictOf } from './conclude.js'

const small = { faults: { loss: 0, duplication: 0, timeout: 1, crash: 0, restart: 0 } }

function exhaust(properties: AnyProperty[], options: ProtocolSearchOptions = {}, stopAfter = Infinity) {
  const checker = releaseAfterTest(protocolChecker(erased(twoPhaseCommit), properties, { system: small, ...options }))
  let polls = 0
  const report = checker.run(() => (polls++ >= stopAfter ? 'enough' : undefined))
  const verdicts = properties.map((property) => exhaustVerdictOf(property, report, 'holds', undefined))
  return { checker, report, verdicts }
}

const blind = always<never>('blind', () => true) as AnyProperty
const whenQuiescent = finallyHolds<{ readonly nodes: { readonly participant: readonly object[] } }>(
  'at rest',
  ({ nodes }) => nodes.participant.length > 0,
) as unknown as AnyProperty

test('a property that reads nothing is vacuous, and a limit that precedes quiescence is reported as a limit', () => {
  expect(exhaust([blind]).verdicts).toMatchObject([{ reason: 'vacuous: it reads no part of the state' }])
  const early = exhaust([whenQuiescent], { limits: { depth: 3 } })
  expect(early.verdicts).toMatchObject([
    { cause: 'limit', reason: 'no quiescent state before the limit of the search: up to 3 steps' },
  ])
  expect(exhaust([whenQuiescent]).report.quiescentStates).toBeGreaterThan(0)
})

/** Returns `invalid` for histories of two or more events, and `unknown` for shorter ones. */
const hesitant: HistoryChecker = {
  name: 'hesitant',
  check: (events) =>
    events.length < 2
      ? { verdict: 'unknown', reason: 'too short to tell' }
      : { verdict: 'invalid', reason: 'two events' },
}

test('a counterexample is not labelled shortest if an earlier history was undecided', () => {
  const { checker, verdicts } = exhaust([history<never>('hesitant', hesitant) as AnyProperty])
  expect(verdicts[0]).toMatchObject({ verdict: 'invalid' })
  expect(checker.counterexample('hesitant', { modelFile: null }).minimality).toBe('1-minimal')
})

test('an undecided history makes its property unknown, with the reason', () => {
  const unsure: HistoryChecker = { name: 'unsure', check: () => ({ verdict: 'unknown', reason: 'too long' }) }
  expect(exhaust([history<never>('unsure', unsure) as AnyProperty]).verdicts).toMatchObject([
    { verdict: 'unknown', reason: 'too long' },
  ])
})

const atMostOneInFlight = always<{ readonly inFlight: readonly unknown[] }>(
  'at most one in flight',
  ({ inFlight }) => inFlight.length < 2,
) as unknown as AnyProperty
const noResponses = always<{ readonly history: readonly { readonly type: string }[] }>(
  'nobody is answered',
  ({ history: events }) => events.every(({ type }) => type === 'invoke'),
) as unknown as AnyProperty

test('stops after the level of the first violation, or continues until all properties are decided', () => {
  const first = exhaust([atMostOneInFlight, noResponses])
  expect(first.report).toMatchObject({ end: 'violation', findings: [{ length: 1 }, {}] })
  expect(first.verdicts).toMatchObject([
    { verdict: 'invalid' },
    { verdict: 'unknown', reason: expect.stringContaining('first violation') },
  ])
  const all = exhaust([atMostOneInFlight, noResponses], { untilDecided: true })
  expect(all.verdicts.map(({ verdict }) => verdict)).toEqual(['invalid', 'invalid'])
})

test('a search ends with `states` exactly if it checked every state that it found', () => {
  const ends = Array.from({ length: 150 }, (_, states) => {
    const options = { system: small, limits: { states: states + 1 } }
    const report = runAndRelease(protocolChecker(erased(twoPhaseCommit), [noResponses], options))
    expect(report.judged === report.distinct).toBe(report.end === 'states')
    return report.end
  })
  expect(new Set(ends)).toEqual(new Set(['states', 'violation']))
})

test('a stopped search leaves undecided properties unknown', () => {
  const { verdicts, report } = exhaust([noResponses], {}, 0)
  expect(report).toMatchObject({ end: 'stop', reason: 'enough', judged: 0 })
  expect(verdicts).toMatchObject([{ verdict: 'unknown' }])
})

test('ignored messages that the network keeps do not prevent quiescence', () => {
  const { next, send, setTimer } = toyWords
  const ping = { type: 'ping', n: 1 } as const
  const protocol = toy(
    {
      init: ({ self }) => (self === 'node1' ? next(ToyState(), setTimer('tick')) : ToyState()),
      timeout: { tick: (state) => next(state, send('node2', ping), setTimer('tick')) },
      receive: { ping: (state) => next(state.set('count', 1)) },
    },
    { nodes: 2, network: { delivery: 'repeated', ignored: 'kept' } },
  )
  const hasCount = (count: number) =>
    finallyHolds<{ readonly nodes: { readonly node: readonly ToyState[] } }>(
      `node2 counts ${count}`,
      ({ nodes }) => nodes.node[1]!.count === count,
    ) as unknown as AnyProperty
  const verdictOf = (property: AnyProperty) => {
    const report = runAndRelease(protocolChecker(erased(protocol), [property], {}))
    return exhaustVerdictOf(property, report, 'holds', undefined).verdict
  }
  expect([hasCount(1), hasCount(0)].map(verdictOf)).toEqual(['valid', 'invalid'])
  // The sampler's judge agrees.
  const { run, system } = new Steered(protocol).take(
    { type: 'timeout', node: 'node1', timer: 'tick' },
    { type: 'deliver', from: 'node1', to: 'node2', message: ping },
  )
  expect(new Judge(system).isQuiescent(run.last)).toBe(true)
  expect(new Judge(system).isQuiescent(run.states[1]!)).toBe(false)
})
