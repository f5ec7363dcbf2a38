/**
 * Compares `exhaust`, `check` and `replay` with the reference, on protocols that mix features at random.
 * SOUNDNESS_CASES and SOUNDNESS_SEED select a longer or different run.
 */
import { expect, test } from 'vitest'
import { check, exhaust, replay } from '../../../api/index.js'
import { isLiveness, isStepProperty } from '../../../kernel/base/property-kinds/index.js'
import type { AnyProtocol, AnyView, Clock } from '../../../kernel/index.js'
import { allowsMaxDelay, withMaxDelay } from '../../../kernel/protocol/assumed/index.js'
import { always, suite } from '../../../properties/kinds/index.js'
import { lastLineOf } from '../../api/last-line.js'
import { tries } from '../../harness/thorough.js'
import { searchNaively } from '../oracle.js'
import { type KnownAnswer, knownAnswersOf, ofState, ofView } from './known-answers.js'
import { mixedProtocol } from './mixed-protocol.js'

const CASES = Number(process.env.SOUNDNESS_CASES ?? tries(10, 500))
const FIRST_SEED = Number(process.env.SOUNDNESS_SEED ?? 1)
const STATES_MAX = tries(250, 1_000)
/** A protocol that is too large is replaced by one with the same kind of network and clock. */
const REPLACEMENT_STRIDE = 1_000_000

function smallProtocol(first: number, generate = mixedProtocol, statesMax = STATES_MAX) {
  for (let seed = first; ; seed += REPLACEMENT_STRIDE) {
    const protocol = generate(seed)
    const naive = searchNaively(protocol, statesMax)
    if (naive.isComplete) return { protocol, naive }
    expect(naive.levels.flat().length, 'no handler throws').toBeGreaterThan(statesMax)
  }
}

const suiteOf = (protocol: AnyProtocol, answers: readonly KnownAnswer[]) =>
  suite(protocol as never, answers.map(({ property }) => property) as never)

const violatedNames = (answers: readonly KnownAnswer[]): string[] =>
  answers.flatMap(({ property, isViolated }) => (isViolated ? property.name : []))

/** A stall blames the protocol too. */
const blamedNames = (properties: readonly { name: string; verdict: string; cause?: string }[]): string[] =>
  properties.flatMap(({ name, verdict, cause }) => (verdict === 'invalid' || cause === 'no-progress' ? name : []))

const SEARCHES = [
  ['breadth-first', () => true],
  ['depth-first', ({ property }: KnownAnswer) => !isLiveness(property)],
  ['symbolic', ({ property }: KnownAnswer) => !isLiveness(property) && !isStepProperty(property)],
] as const

async function expectAgreement(
  seed: number,
  { protocol, naive }: ReturnType<typeof smallProtocol>,
  searches: readonly (typeof SEARCHES)[number][],
) {
  const all = knownAnswersOf(protocol, naive)
  for (const [search, isSupported] of searches) {
    const answers = all.filter(isSupported)
    const subject = suiteOf(protocol, answers)
    const { distinct, properties, traces } = await exhaust(subject, { search, all: true, workers: 1 })
    expect(distinct, search).toBe(naive.levels.flat().length)
    expect(blamedNames(properties), search).toEqual(violatedNames(answers))
    expect(properties[0]!.verdict, search).toBe('valid')
    for (const { property, shortest } of answers.filter(({ isViolated }) => isViolated)) {
      const label = `${search}: ${property.name}`
      const trace = traces.find((each) => each.property.name === property.name)!
      if (shortest !== undefined && search === 'breadth-first') expect(trace.steps.length, label).toBe(shortest)
      expect((await replay(JSON.parse(JSON.stringify(trace)), { suite: subject })).verdict, label).toBe('invalid')
    }
  }
  // A check does less after a violation, so it gets the true properties alone, and then one false one.
  const blamedBy = async (answers: readonly KnownAnswer[], states: number): Promise<string[]> => {
    const { targets } = await check(suiteOf(protocol, answers), { seed, runs: 60, depth: 30, guided: 200, states })
    return blamedNames(targets[0]!.properties)
  }
  expect(
    await blamedBy(
      all.filter(({ isViolated }) => !isViolated),
      0,
    ),
  ).toEqual([])
  const refutable = all.filter(({ isViolated }) => isViolated)
  const chosen = [refutable[seed % refutable.length]!]
  expect(await blamedBy(chosen, 10 * STATES_MAX)).toEqual(violatedNames(chosen))
}

test.each(Array.from({ length: CASES }, (_, i) => FIRST_SEED + i))(
  'every command agrees with the reference: seed %i',
  (seed) => expectAgreement(seed, smallProtocol(seed), SEARCHES),
)

/** The seeds with a clock, and a network that allows `maxDelay`. */
const DELAYED_SEEDS = Array.from({ length: 2 * CASES }, (_, i) => FIRST_SEED + i).filter((seed) =>
  allowsMaxDelay(mixedProtocol(seed)),
)

test.each(DELAYED_SEEDS)('every command agrees with the reference beyond maxDelay: seed %i', (seed) => {
  const maxDelay = seed % 3 === 0 ? 0 : 1
  const delayed = (each: number) => withMaxDelay(withHorizon(mixedProtocol(each), maxDelay + 1), maxDelay)
  const searches = SEARCHES.filter(([search]) => search !== 'symbolic')
  return expectAgreement(seed, smallProtocol(seed, delayed, 3 * STATES_MAX), searches)
})

const withHorizon = (protocol: AnyProtocol, horizon: number): AnyProtocol => ({
  ...protocol,
  definition: { ...protocol.definition, clock: { ...(protocol.definition.clock as Clock), horizon } },
})

/** A search that hits its limit has still found only reachable states. */
const summariesUntil = (protocol: AnyProtocol, horizon: number): Set<string> =>
  new Set(
    searchNaively(withHorizon(protocol, horizon), 2 * STATES_MAX)
      .levels.flat()
      .map(ofState),
  )

// Odd seeds have a clock. With a horizon of 0, their lease expires only beyond it.
test.each(Array.from({ length: Math.ceil(CASES / 2) }, (_, i) => 2 * (FIRST_SEED + i) - 1))(
  'a proof that a later horizon refutes has stated its horizon: seed %i',
  async (seed) => {
    const protocol = withHorizon(smallProtocol(seed).protocol, 0)
    const known = summariesUntil(protocol, 0)
    const isRefutedUntil = (horizon: number): boolean =>
      [...summariesUntil(protocol, horizon)].some((summary) => !known.has(summary))
    expect(isRefutedUntil(2)).toBe(true)
    const line = await lastLineOf(
      suite(protocol as never, [always<AnyView>('known', (view) => known.has(ofView(view)))] as never),
    )
    if (line.startsWith('Failed')) return
    const [, horizon] = /^Passed\. Proved for this scope, up to tick (\d+)/.exec(line) ?? []
    expect(horizon, line).toBeDefined()
    expect(isRefutedUntil(Number(horizon)), line).toBe(false)
  },
)
