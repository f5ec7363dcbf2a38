/** Liveness of clusters: fairness, bounds, views, and the classic examples of two-phase commit and Raft. */
import { describe, expect, it } from 'vitest'
import { type AnyProtocol, ModelError, vocabularyOf } from '../../../kernel/index.js'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { catalogue } from '../../../properties/index.js'
import { type AnyProperty, eventually, isLiveness, leadsTo, propertiesFor } from '../../../properties/kinds/index.js'
import type { Fairness } from '../../../properties/kinds/property-types.js'
import { erased, ToyState, toy, toyWords } from '../../../test/protocols/minimal.js'
import { releaseAfterTest } from '../../../test/searches/release.js'
import { formatTrace, parseTrace, replayTrace, systemOf, type Trace } from '../../../traces/index.js'
import { exhaustVerdictOf } from '../../exhaustive/explicit/conclude.js'
import { type ProtocolSearchOptions, protocolChecker } from '../../exhaustive/model/protocol-instance.js'
import { Judge } from '../../judging/judge.js'
import { lassoFlaw } from './lasso-run.js'
import { reductionFlaw } from './reductions.js'

function judged(protocol: AnyProtocol, property: AnyProperty, options: ProtocolSearchOptions = {}) {
  const checker = releaseAfterTest(protocolChecker(protocol, [property], options))
  const report = checker.run()
  const verdict = exhaustVerdictOf(property, report, null, undefined)
  return { checker, report, verdict }
}

/** Returns a violation's trace, after a round trip through its file format and validation on a fresh system. */
function lassoOf(protocol: AnyProtocol, property: AnyProperty, options: ProtocolSearchOptions = {}) {
  const { checker } = judged(protocol, property, options)
  const trace = parseTrace(formatTrace(checker.counterexample(property.name, { modelFile: null })), 'lasso.json')
  const run = replayTrace(trace, systemOf(trace, protocol))
  const { start } = trace.lasso!
  if (!isLiveness(property)) throw new Error('expected liveness')
  const flawAt = (at: number, other = property) => lassoFlaw({ run, start: at }, other, new Judge(run.system))
  expect(flawAt(start)).toBeUndefined()
  return { trace, shape: [start, run.length - start], flawAt }
}

const happens = ({ steps }: Trace) => steps.map(({ event }) => event.type)

const { next, send, setTimer } = toyWords

interface View {
  readonly nodes: { readonly node: readonly { readonly count: number }[] }
}
const hasArrived = ({ nodes }: View): boolean => nodes.node[1]!.count > 0
/** The first node sends to the second on every timeout. The network holds at most one copy of the message. */
const persistent = (faults: object, bounds: object = {}) =>
  erased(
    toy(
      {
        init: ({ self }) => next(ToyState(), ...(self === 'node1' ? [setTimer('tick')] : [])),
        receive: { ping: (state) => next(state.set('count', 1)), note: (state) => next(state) },
        recover: (state, { self }) => next(state, ...(self === 'node1' ? [setTimer('tick')] : [])),
        timeout: {
          tick: (state) => next(state, send('node2', { type: 'ping', n: 1 }), setTimer('tick')),
          tock: (state) => next(state),
        },
      },
      { nodes: 2, network: { delivery: 'repeated' }, faults, bounds },
    ),
  )
const arrives = (fairness?: Fairness) =>
  eventually<View>('it arrives', hasArrived, fairness === undefined ? {} : { fairness }) as unknown as AnyProperty

describe('fairness', () => {
  it('weak: a message may be lost every time, which gives a lasso', () => {
    const { shape, trace, flawAt } = lassoOf(persistent({ loss: Infinity }), arrives())
    expect(shape).toEqual([0, 2])
    expect(happens(trace)).toEqual(['timeout', 'lose'])
    expect(trace.why.slice(-2)).toEqual([
      "@1 to @2 repeat forever, and 'it arrives' is never satisfied.",
      "A step that reaches the goal is possible only now and then, so weak fairness does not force it: 'deliver ping'.",
    ])
    expect(flawAt(1)).toBe('the state after step 2 is not the one after step 1')
    const isEmpty = ({ inFlight }: { readonly inFlight: readonly object[] }) => inFlight.length === 0
    const isSent = leadsTo('it is sent', isEmpty, (view) => !isEmpty(view))
    expect(flawAt(0, isSent as never)).toBe('it is satisfied after step 1, in the cycle')
  })

  it('strong: a message that is deliverable infinitely often is delivered', () => {
    const strong = { weak: ['timeout'], strong: ['deliver'] }
    expect(judged(persistent({ loss: Infinity }), arrives(strong)).verdict).toMatchObject({ verdict: 'valid' })
    const { flawAt } = lassoOf(persistent({ loss: Infinity }), arrives())
    expect(flawAt(0, arrives(strong) as never)).toBe("'deliver ping' is postponed forever, which is not fair")
    expect(flawAt(0, arrives({ strong: ['deliver note'] }) as never)).toBeUndefined()
  })

  it('a finite loss budget lets the message arrive eventually', () => {
    const { verdict } = judged(persistent({ loss: 2 }), arrives())
    expect(verdict).toEqual({ name: 'it arrives', kind: 'eventually', expected: null, verdict: 'valid' })
  })

  it('none: the system may stutter in its initial state', () => {
    const { shape, trace, flawAt } = lassoOf(persistent({}), arrives({}))
    expect(shape).toEqual([0, 0])
    expect(trace.minimality).toBe('shortest')
    expect(flawAt(0, arrives() as never)).toBe("'timeout tick' is postponed forever, which is not fair")
    expect(lassoOf(persistent({}), arrives({ weak: ['deliver'] })).shape).toEqual([0, 0])
    expect(lassoOf(persistent({}), arrives({ weak: ['timeout'] })).shape).toEqual([1, 0])
  })

  it('applies to one timer, one message type or a recovery, but never to a fault', () => {
    const checking = (kind: string) => () => judged(persistent({ loss: 1 }), arrives({ weak: [kind] }))
    for (const kind of ['deliver ping', 'timeout tick', 'restart', 'heal']) expect(checking(kind)).not.toThrow()
    for (const kind of ['crash', 'lose', 'duplicate', 'partition', 'giveUp', 'clock'])
      expect(checking(kind)).toThrow(
        `toy: property 'it arrives': expected fairness of steps (deliver, timeout, invoke, tick) or of recoveries (restart, resume, heal), got ${kind}: faults are never fair`,
      )
    expect(checking('deliver pong')).toThrow(
      /^toy: property 'it arrives': expected fairness of kinds of step \(deliver, .*got deliver pong$/,
    )
  })
})

describe('bounds', () => {
  it('an exhausted restart budget is a violation only if restarts are not fair', () => {
    const weak = ['deliver', 'timeout']
    const protocol = persistent({ crash: 2, restart: 1 })
    const { verdict } = judged(protocol, arrives({ weak: [...weak, 'restart'] }))
    expect(verdict).toMatchObject({
      verdict: 'valid',
      upTo: expect.stringMatching(/^restart ≤ 1; cut off while still waiting in/),
    })
    expect(lassoOf(protocol, arrives({ weak })).trace.steps.some(({ event }) => event.type === 'crash')).toBe(true)
  })

  it('an exhausted timeout budget is reported even if timers are not fair', () => {
    const counting = toy(
      {
        init: ({ self }) => next(ToyState(), ...(self === 'node1' ? [setTimer('tick')] : [])),
        receive: { ping: (state) => next(state.set('count', 1)), note: (state) => next(state) },
        timeout: {
          tick: (state) =>
            next(state.set('count', state.count + 1), send('node2', { type: 'ping', n: 1 }), setTimer('tick')),
          tock: (state) => next(state),
        },
      },
      { nodes: 2, network: { delivery: 'repeated' }, bounds: { timeout: 1 } },
    )
    const isSent = ({ inFlight }: { readonly inFlight: readonly object[] }) => inFlight.length > 0
    const options = { fairness: { weak: ['deliver'] } }
    const property = leadsTo<View & Parameters<typeof isSent>[0]>('it arrives', isSent, hasArrived, options)
    const { verdict } = judged(erased(counting), property as unknown as AnyProperty)
    expect(verdict).toMatchObject({ verdict: 'valid', upTo: 'timeout ≤ 1; cut off while still waiting in 1 state' })
  })

  it('the horizon of the clock truncates behaviours', () => {
    const late = toy(
      {
        init: () => next(ToyState(), setTimer('tick')),
        timeout: {
          tick: (state, { now }) => next(state.set('count', now >= 5 ? 1 : 0), setTimer('tick')),
          tock: (state) => next(state),
        },
      },
      { nodes: 2, ...({ clock: { horizon: 2 } } as object) },
    )
    const { verdict } = judged(erased(late), arrives())
    expect(verdict.reason).toMatch(/^vacuous: every behaviour on which it is still pending ends at a bound/)
    // Without fairness for ticks, time need not advance.
    expect(lassoOf(erased(late), arrives({ weak: ['timeout'] })).shape).toEqual([0, 0])
  })

  it('the remaining timeout budget does not distinguish states in a cycle', () => {
    const { shape, trace } = lassoOf(persistent({ loss: Infinity }, { timeout: 1 }), arrives())
    expect(shape).toEqual([0, 2])
    expect(trace.budgets.timeout).toBeNull()
  })

  it('a behaviour that ends only at an exhausted budget is reported, and is not a violation', () => {
    // The message is lost, and the timer may not fire again.
    const { verdict } = judged(persistent({ loss: 1 }, { timeout: 1 }), arrives())
    expect(verdict).toMatchObject({ verdict: 'valid', upTo: 'timeout ≤ 1; cut off while still waiting in 1 state' })
    const neverSent = judged(persistent({}, { timeout: 0 }), arrives())
    expect(neverSent.verdict.reason).toMatch(/^vacuous: every behaviour on which it is still pending ends at/)
  })

  it('a search that truncates every behaviour reports its limit', () => {
    const { verdict } = judged(persistent({ loss: Infinity }), arrives(), { limits: { depth: 1 } })
    expect(verdict).toMatchObject({
      verdict: 'unknown',
      cause: 'limit',
      reason: 'the search reached its limit before any run tested it: up to 1 step',
    })
  })

  it('a violation within the bound is reported', () => {
    const options = { limits: { depth: 3 } }
    expect(lassoOf(persistent({ loss: Infinity }), arrives(), options).shape).toEqual([0, 2])
  })
})

describe('a pass is unknown', () => {
  const vacuous = (property: unknown) => judged(persistent({ loss: 1 }), property as AnyProperty).verdict
  const never = (): boolean => false

  it('if the property holds initially, or no obligation is ever pending', () => {
    expect(vacuous(eventually<View>('p', ({ nodes }) => nodes.node.length === 2))).toMatchObject({
      verdict: 'unknown',
      reason: 'vacuous: it holds from the start',
    })
    expect(vacuous(leadsTo<View>('p', never, hasArrived))).toMatchObject({
      verdict: 'unknown',
      reason: 'vacuous: no reachable state requires it',
    })
    expect(vacuous(leadsTo<View>('p', hasArrived, hasArrived))).toMatchObject({
      verdict: 'unknown',
      reason: 'vacuous: it already holds in every state that requires it',
    })
  })

  it('if the search is stopped before cycle detection', () => {
    const checker = protocolChecker(persistent({ loss: 1 }), [arrives()], {})
    // Stop only after all states have been found.
    const isFound = () => checker.search.expanded === checker.search.set.size
    const report = checker.run(() => (isFound() ? 'enough' : undefined))
    expect(exhaustVerdictOf(arrives(), report, null, undefined)).toMatchObject({
      verdict: 'unknown',
      cause: 'interrupted',
      reason: 'enough; infinite behaviours were not checked',
    })
  })
})

const suiteOf = (name: string) => catalogue.find(({ protocol }) => protocol.name === name)!
function fromCatalogue(name: string, config: string, property: string) {
  const suite = suiteOf(name)
  const found = propertiesFor(suite, config).find((candidate) => candidate.name === property)!
  return [suite.protocol, found, { system: { config } }] as const
}

describe('two-phase commit', () => {
  const DECIDES = 'whoever is prepared decides in the end, if what crashed is restarted'
  const commitWords = vocabularyOf(twoPhaseCommit)
  const { variant } = commitWords
  const forgetful = erased(variant(twoPhaseCommit, 'forgetful', { participant: { durable: ['decision'] } }))

  it('blocks forever, after four steps, if the coordinator crashes permanently', () => {
    const target = fromCatalogue('two-phase-commit', 'coordinator-lost', DECIDES)
    const { trace, shape, flawAt } = lassoOf(...target)
    expect(shape).toEqual([4, 0])
    expect(trace.minimality).toBe('shortest')
    expect(happens(trace)).toEqual(['invoke', 'crash', 'deliver', 'deliver'])
    expect(trace.why[1]).toBe('participant1 and participant2 voted yes and can neither commit nor abort alone.')
    expect(flawAt(3)).toBe('the state after step 4 is not the one after step 3')
    expect(judged(...target).report).toMatchObject({
      distinct: 2_873,
      findings: [{ nonVacuousStates: 1_100, cut: 581, length: 4 }],
    })
  })

  it('is violated by a participant that forgets its yes vote, although nobody is blocked afterwards', () => {
    const [, property, options] = fromCatalogue('two-phase-commit', 'willing', DECIDES)
    const { trace } = lassoOf(forgetful, property, options)
    expect(happens(trace)).toEqual(expect.arrayContaining(['crash', 'restart']))
    expect(trace.why[1]).toBe('A participant has forgotten that it voted yes, and never records the decision.')
  })

  it('holds for a participant that erases its record when it is told to abort', () => {
    const [, property, options] = fromCatalogue('two-phase-commit', 'sole-participant', DECIDES)
    const erasing = variant(twoPhaseCommit, 'erasing', ({ participant }) => ({
      participant: {
        obsolete: () => false,
        receive: {
          decide: (state, message, context) =>
            message.decision === 'abort'
              ? commitWords.next(state.set('vote', null))
              : participant.receive.decide(state, message, context),
        },
      },
    }))
    expect(judged(erased(erasing), property, options).verdict.verdict).toBe('valid')
  })

  it('shrinks a lasso that a progress probe found beyond the limit of the search', () => {
    const [, property, options] = fromCatalogue('two-phase-commit', 'general', DECIDES)
    const silent = variant(twoPhaseCommit, 'silent', {
      participant: { timeout: { decision: (state) => commitWords.next(state) } },
    })
    const { trace } = lassoOf(erased(silent), property, { ...options, limits: { states: 2_000 } })
    expect(trace.minimality).toBe('1-minimal')
    expect(trace.steps.length).toBeLessThan(trace.origin.steps)
  })

  it('decides if crashed nodes restart, up to two timeouts', () => {
    const { verdict, report } = judged(...fromCatalogue('two-phase-commit', 'willing', DECIDES))
    expect(report).toMatchObject({ distinct: 91_201, findings: [{ nonVacuousStates: 44_878 }] })
    expect(verdict).toMatchObject({
      verdict: 'valid',
      upTo: 'timeout ≤ 2; cut off while still waiting in 27,370 states',
    })
  })
})

describe('Raft candidates', () => {
  const DUEL = 'a leader is elected, whenever timers fire'
  const PROGRESS = 'a leader is elected, if elections are undisturbed now and then'

  it('may split the vote forever: a cycle modulo terms', () => {
    const target = fromCatalogue('raft', 'duel', DUEL)
    const { trace, shape, flawAt } = lassoOf(...target)
    expect(shape).toEqual([2, 4])
    expect(trace.minimality).toBe('unshrunk')
    expect(happens(trace).sort()).toEqual(['deliver', 'deliver', 'timeout', 'timeout', 'timeout', 'timeout'])
    expect(trace.lasso).toEqual({ start: 2, view: 'terms relative to the lowest' })
    expect(flawAt(2, fromCatalogue('raft', 'duel', PROGRESS)[1] as never)).toMatch(/^'deliver .*' is postponed forever/)
    expect(judged(...target).report).toMatchObject({ distinct: 17_413, findings: [{ nonVacuousStates: 1, cut: 519 }] })
  })

  it('elect a leader if elections are undisturbed infinitely often', () => {
    const { verdict } = judged(...fromCatalogue('raft', 'duel', PROGRESS))
    expect(verdict).toMatchObject({
      verdict: 'valid',
      view: 'terms relative to the lowest',
      upTo: 'timeout ≤ 4; cut off while still waiting in 519 states',
    })
  })

  it('have no cycle without the view, so the pass states its bound', () => {
    const [protocol, property, options] = fromCatalogue('raft', 'duel', DUEL)
    const { view: _, ...plain } = property as AnyProperty & { readonly view: unknown }
    const { verdict } = judged(protocol, plain as AnyProperty, options)
    expect(verdict).toMatchObject({
      verdict: 'valid',
      upTo: expect.stringMatching(/^timeout ≤ 4; cut off while still waiting in [\d,]+ states/),
    })
  })

  it('a view that identifies states with different futures is rejected, with a schedule', () => {
    const [protocol, property, options] = fromCatalogue('raft', 'duel', DUEL)
    const seen = (property as AnyProperty & { readonly view: { readonly node: object } }).view
    const blurred = { ...seen, node: () => 'any state' }
    const found = caught(() => judged(protocol, { ...property, view: blurred } as AnyProperty, options))
    expect(found.message).toMatch(
      /^raft: expected states that are equal in the view 'terms relative to the lowest' to have the same future, got two \(after \d+ and after \d+ steps\)/,
    )
    expect(found.schedule.length).toBeGreaterThan(0)
  })

  it('a property that reads more than its view is rejected', () => {
    const [protocol, property, options] = fromCatalogue('raft', 'duel', DUEL)
    const absolute = {
      ...property,
      holds: ({ nodes }: never) => (nodes as { server: { currentTerm: number }[] }).server[0]!.currentTerm > 2,
    }
    expect(() => judged(protocol, absolute as unknown as AnyProperty, options)).toThrow(
      "raft: expected property 'a leader is elected, whenever timers fire' to have one value in states that are equal in its view",
    )
  })
})

function caught(call: () => unknown): ModelError {
  try {
    call()
  } catch (error) {
    if (error instanceof ModelError) return error
  }
  throw new Error('expected a ModelError')
}

describe('reductions', () => {
  it('are rejected for liveness properties only', () => {
    expect(reductionFlaw([arrives()], { symmetry: true })).toMatch(
      /^expected no symmetry reduction with liveness \(eventually 'it arrives'\)/,
    )
    expect(reductionFlaw([arrives()], { obsolete: true })).toMatch(/^expected no reduction of obsolete messages with/)
    expect(reductionFlaw([arrives()], {})).toBeUndefined()
    expect(reductionFlaw([{ ...arrives(), kind: 'always' } as AnyProperty], { symmetry: true })).toBeUndefined()
  })
})
