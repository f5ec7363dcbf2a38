/**
 * Compares `exhaust`, `check` and `replay` with the reference, on protocols that mix features at random.
 * SOUNDNESS_CASES and SOUNDNESS_SEED select a longer or different run.
 */
import { expect, test } from 'vitest'
import { check, exhaust, replay } from '../../../api/index.js'
import { isLiveness, isStepProperty } from '../../../kernel/base/property-kinds/index.js'
import type { AnyProtocol } from '../../../kernel/index.js'
import { suite } from '../../../properties/index.js'
import { tries } from '../../thorough.js'
import { searchNaively } from '../oracle.js'
import { type KnownAnswer, knownAnswersOf } from './known-answers.js'
import { mixedProtocol } from './mixed-protocol.js'

const CASES = Number(process.env.SOUNDNESS_CASES ?? tries(10, 500))
const FIRST_SEED = Number(process.env.SOUNDNESS_SEED ?? 1)
const STATES_MAX = tries(250, 1_000)
/** A protocol that is too large is replaced by one with the same kind of network and clock. */
const REPLACEMENT_STRIDE = 1_000_000

function smallProtocol(first: number) {
  for (let seed = first; ; seed += REPLACEMENT_STRIDE) {
    const protocol = mixedProtocol(seed)
    const naive = searchNaively(protocol, STATES_MAX)
    if (naive.isComplete) return { protocol, naive }
    expect(naive.levels.flat().length, 'no handler throws').toBeGreaterThan(STATES_MAX)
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

test.each(Array.from({ length: CASES }, (_, i) => FIRST_SEED + i))(
  'every command agrees with the reference: seed %i',
  async (seed) => {
    const { protocol, naive } = smallProtocol(seed)
    const all = knownAnswersOf(protocol, naive)
    for (const [search, isSupported] of SEARCHES) {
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
  },
)
