/** Compares the search with the reference, for random scripts on protocols that mix networks, faults and clocks. */
import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { Judge } from '../../explore/index.js'
import { replayPath } from '../../explore/random/guided/index.js'
import { followScript } from '../../explore/scripts/index.js'
import { type AnyView, System, viewOf } from '../../kernel/index.js'
import type { AnyScript } from '../../properties/internal.js'
import { script } from '../../properties/kinds/index.js'
import { tries } from '../harness/thorough.js'
import { type MixedNode, mixedProtocol } from '../soundness/differential/mixed-protocol.js'
import { countFollowedLines, follows, type PlainLine, stepsFrom } from './reference.js'

const PROTOCOLS = tries(60, 600)
const SCRIPTS_EACH = 25

const READINGS: readonly ((view: AnyView) => unknown)[] = [
  ({ nodes }) => (nodes.hub![0] as MixedNode).value,
  ({ nodes }) => (nodes.peer![0] as MixedNode).value,
  ({ nodes }) => (nodes.hub![0] as MixedNode).lease,
  ({ inFlight }) => inFlight.length,
  ({ history }) => history.length,
]

const STRAY_EVENTS: readonly PlainLine[] = [
  { type: 'tick' },
  { type: 'timeout' },
  { type: 'crash', node: 'hub' },
  { type: 'restart' },
  { type: 'heal' },
  { type: 'deliver', message: { type: 'ask', value: 2 } },
  { type: 'lose', to: 'peer' },
]

/** Tells a random run in part, and spoils some of the lines. */
function randomScript(system: System, random: () => number): PlainLine[] {
  const pick = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!
  const lines: PlainLine[] = []
  let state = system.initial
  while (lines.length < 6) {
    const steps = [...stepsFrom(system, state)]
    if (steps.length === 0) break
    const { event, after } = pick(steps)
    state = after
    const isFlow = event.type === 'deliver' || event.type === 'invoke'
    if (random() < 0.1) lines.push(pick(STRAY_EVENTS))
    if (isFlow && random() < 0.3) continue
    if (isFlow && random() < 0.7) {
      const read = pick(READINGS)
      const wanted = read(viewOf(system, state))
      const among = pick([undefined, undefined, undefined, ['hub', 'peer'], ['peer']])
      lines.push({ ...(among && { among }), until: (view) => read(view) === wanted })
    } else {
      const { groups: _, ...fields } = event
      const kept = Object.entries(fields).filter(([field]) => field === 'type' || random() < 0.6)
      lines.push(Object.fromEntries(kept) as PlainLine)
    }
  }
  return lines.length === 0 ? [pick(STRAY_EVENTS)] : lines
}

/** Whether the line is one tick or timeout more than the model's horizon or bound allows. */
function exceedsLimit({ cluster: { clock, budgets } }: System, lines: readonly PlainLine[], index: number): boolean {
  const { type } = lines[index] as { type?: string }
  const earlier = lines.slice(0, index).filter((line) => 'type' in line && line.type === type).length
  return earlier === (type === 'tick' ? clock?.horizon : type === 'timeout' ? budgets.timeout : undefined)
}

/** Whether the line can be followed with some other choice. */
function hasEventFor(system: System, lines: readonly PlainLine[], index: number): boolean {
  const { choice: _, ...event } = lines[index] as { type: string; choice?: string }
  return countFollowedLines(system, [...lines.slice(0, index), event]) > index
}

test.each([
  ['breadth-first', undefined],
  ['with dives from the start', 0],
] as const)('"followed" and "impossible" agree with the reference, %s', (_, patience) => {
  const counts = { valid: 0, invalid: 0, unknown: 0 }
  for (let seed = 1; seed <= PROTOCOLS; seed++) {
    const system = new System(mixedProtocol(seed))
    const [judge, random] = [new Judge(system), seedrandom.alea(`${seed} ${patience}`)]
    for (let i = 0; i < SCRIPTS_EACH; i++) {
      const lines = randomScript(system, random)
      const label = `seed ${seed}, script ${i}: ${JSON.stringify(lines)}`
      const story = script('story', lines as never) as AnyScript
      const followed = countFollowedLines(system, lines)
      const { verdict, path } = followScript(judge, story, { states: Infinity, modelFile: null, patience })
      const isAbsentChoice = 'choice' in (lines[followed] ?? {}) && hasEventFor(system, lines, followed)
      const failure = () => ({
        verdict: exceedsLimit(system, lines, followed) || isAbsentChoice ? 'unknown' : 'invalid',
        failedLine: followed + 1,
      })
      expect(verdict, label).toMatchObject(followed === lines.length ? { verdict: 'valid' } : failure())
      expect(follows(replayPath(system, path), lines.slice(0, followed)), label).toBe(true)
      counts[verdict.verdict]++

      const cut = followScript(judge, story, { states: 3, modelFile: null, patience }).verdict.verdict
      expect([verdict.verdict, 'unknown'], label).toContain(cut)
    }
  }
  const total = PROTOCOLS * SCRIPTS_EACH
  expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(total / 5)
  expect(counts.unknown).toBeGreaterThan(0)
})
