/** Compares searches that spread Sets and Maps over their members with searches that store them whole. */
import { expect, test } from 'vitest'
import type { MachineRowModel } from '../../explore/engine/machine-rows.js'
import type { EncodingOptions } from '../../explore/exhaustive/explicit/encoding.js'
import type { ModelCheckerOptions } from '../../explore/exhaustive/explicit/model-checker.js'
import { type Checkpoint, searchOf } from '../../explore/exhaustive/index.js'
import { drawValues } from '../../kernel/draws/index.js'
import { spreadValuesOf } from '../../kernel/machine/members/index.js'
import { suiteOf } from '../../properties/internal.js'
import { createSearchWorkers } from '../../runner/search/threads.js'
import { tries } from '../harness/thorough.js'
import { comparableResult, copyCheckpoint } from '../searches/checkpoints.js'
import { type CollectionDesign, designs, EVERY_RULE, suiteFor } from './generated.js'

const WHOLE: EncodingOptions = { encoding: {}, reviewAfter: Infinity }
const spread = ({ encoding }: CollectionDesign): EncodingOptions => ({ encoding, reviewAfter: Infinity })

function search(
  design: CollectionDesign,
  storage: EncodingOptions,
  options: ModelCheckerOptions = {},
  hasLiveness = false,
) {
  const { protocol, properties } = suiteOf(suiteFor(design, hasLiveness))
  const reductions = { symmetry: design.isSymmetric }
  const running = searchOf(protocol, properties, {
    limits: { states: 150 },
    untilDecided: true,
    reductions,
    storage,
    ...options,
  })
  running.run()
  const { set, model } = running.search
  const { system } = model as MachineRowModel
  const { report, traces } = comparableResult(running, properties)
  const { diagnostics: _, ...counts } = report
  const states = Array.from({ length: set.size }, (_, index) => JSON.stringify(system.jsonOf(set.read(index))))
  const spreads = system.layout.variables.flatMap(spreadValuesOf)
  running.release()
  return { result: { counts, traces, states }, spreads }
}

const draw = (isSymmetric: boolean, rules: number, count: number, seed: number): CollectionDesign[] =>
  drawValues(designs(isSymmetric, rules), { seed, count: tries(count, 10 * count) })

test.each([2, 3, 4])(
  'every operation gives the same states in the same order, from %i messages for each node',
  (messages) => {
    const [{ encoding }] = draw(false, 2, 1, messages) as [CollectionDesign]
    const design = { rules: EVERY_RULE, messages, isSymmetric: false, encoding }
    const limits = { states: 400 }
    const { result, spreads } = search(design, spread(design), { limits })
    expect(result).toEqual(search(design, WHOLE, { limits }).result)
    expect(spreads.some(({ scanned }) => scanned > 0)).toBe(true)
  },
)

test.each(draw(false, 4, 16, 1).map((design, i) => [i, design] as const))(
  'generated machine %i has the same states, verdicts and counterexamples',
  (_, design) => {
    expect(search(design, spread(design)).result).toEqual(search(design, WHOLE).result)
  },
)

test('finite machines have the same verdicts of liveness, and the same lassos', () => {
  const isFinite = (design: CollectionDesign): boolean => {
    const { end, distinct } = search(design, spread(design)).result.counts
    return end === 'complete' && distinct > 3
  }
  const lassos = draw(false, 2, 24, 3)
    .filter(isFinite)
    .map((design) => {
      const { result } = search(design, spread(design), {}, true)
      expect(result).toEqual(search(design, WHOLE, {}, true).result)
      return result.traces.some(({ lasso }) => lasso !== undefined)
    })
  expect(new Set(lassos)).toEqual(new Set([true, false]))
})

test.each(draw(true, 3, 14, 2).map((design, i) => [i, design] as const))(
  'symmetric machine %i has the same orbits',
  (_, design) => {
    // Another encoding picks other representatives, so only whole levels can be compared.
    const summarise = (storage: EncodingOptions) => {
      const { statesPerDepth, findings, declarations } = search(design, storage, { limits: { depth: 2 } }).result.counts
      return { statesPerDepth, declarations, lengths: findings.map(({ length }) => length) }
    }
    expect(summarise(spread(design))).toEqual(summarise(WHOLE))
  },
)

const BUSY: CollectionDesign = {
  rules: [0, 3, 10, 11, 14, 22].map((effect) => ({ guard: effect % 4, effect, k: effect % 3 })),
  messages: 2,
  isSymmetric: false,
  encoding: {},
}
const LARGE = { limits: { states: 1_500 } }

test('a search that changes its encoding ends alike, on any number of threads', () => {
  const { result } = search(BUSY, WHOLE, LARGE)
  for (const threads of [1, 3]) {
    const workers = createSearchWorkers(threads)
    const searchWorkers = workers && { ...workers, from: 0, isForced: true }
    const changed = search(BUSY, { encoding: {}, reviewAfter: 100 }, { ...LARGE, searchWorkers })
    expect(changed.spreads).not.toEqual([])
    expect(changed.result).toEqual(result)
  }
})

test('a checkpoint resumes with its own encoding, and one without any with whole values', () => {
  const taken: Checkpoint[] = []
  const storage = { encoding: {}, reviewAfter: 100 }
  const { result } = search(BUSY, storage, {
    ...LARGE,
    checkpoints: { offer: (take) => void taken.push(copyCheckpoint(take())) },
  })
  const lasts = [taken.findLast(({ progress }) => progress.encoding === undefined), taken.at(-1)]
  expect(lasts.map((last) => last!.progress.encoding !== undefined)).toEqual([false, true])
  for (const last of lasts)
    expect(search(BUSY, storage, { ...LARGE, checkpoints: { last, offer: () => {} } }).result).toEqual(result)
})
