/** Shrinks the values that the actions of a machine chose, each towards its first option. */
import { NARROW_OUTCOMES_MAX } from '../../kernel/base/index.js'
import { catchModelError, describe, ModelError, operandOf, type Run } from '../../kernel/index.js'
import { storedChoicesIn } from '../../kernel/machine-adapter/internal.js'
import { isDrawnLabel } from '../../kernel/system/draws/index.js'
import { continueWith, labelsOf } from '../follow/index.js'

/** A failure often depends on the parity or the remainder of a value, so this many of the first options are tried one by one. */
const FIRST_OPTIONS = 4
const PASSES_MAX = 4

/** Returns the failing prefix of a candidate, or `undefined` if it passes or shrinking has been stopped. */
type Attempt = (candidate: Run) => Run | undefined

/** Lowers each value in turn, for as long as the run fails. Returns the given run if none can be lowered. */
export function withFirstOptions(failing: Run, attempt: Attempt): Run {
  let best = failing
  // Lowering a later value may allow an earlier one to be lowered again.
  for (let before: Run | undefined, passes = 0; best !== before && passes < PASSES_MAX; passes++) {
    before = best
    for (let step = 0; step < best.length; step++)
      for (let position = 0; position < picksAt(best, step).length; position++)
        best = withLowestOption(best, step, position, attempt)
  }
  return best
}

const picksAt = ({ system, choices }: Run, step: number) =>
  system.native?.picksOf(choices[step]?.alternative ?? 0) ?? []

/** Tries the first options in turn, and then bisects, which finds the least failing option if all later ones fail too. */
function withLowestOption(run: Run, step: number, position: number, attempt: Attempt): Run {
  let best = run
  let [low, high] = [0, picksAt(run, step)[position]!.index]
  while (low < high) {
    const index = low < FIRST_OPTIONS ? low : low + Math.floor((high - low) / 2)
    const candidate = catchModelError(() => withOption(run, step, position, index))
    const failing = candidate === undefined || candidate instanceof ModelError ? undefined : attempt(candidate)
    if (failing === undefined) low = index + 1
    else [best, high] = [failing, index]
  }
  return best
}

/** Later steps may have chosen the value that changed, as a message from a set, so they take the most similar option. */
function withOption(run: Run, step: number, position: number, index: number): Run | undefined {
  const { system, states, choices } = run
  const native = system.native!
  const picks = picksAt(run, step).map((pick, i) => (i === position ? { ...pick, index } : pick))
  const changed = run.prefix(step)
  for (let i = step; i < run.length; i++) {
    const { event } = choices[i]!
    const [local, envelope] = [changed.last[0]!, operandOf(event)]
    const scheduled = describe(system, states[i]!, choices[i]!)
    const label = 'choice' in scheduled ? scheduled.choice : undefined
    const alternative =
      i === step
        ? native.withPicks(local, envelope, picks)
        : isDrawnLabel(label)
          ? native.withLabel(local, envelope, label, true)
          : changed.resolve(scheduled)?.alternative
    const isStep = alternative !== undefined && system.successor(changed.last, event, alternative)[0] !== local
    if (isStep) changed.take({ event, alternative })
    else if (i === step) return undefined
  }
  return changed
}

/**
 * Yields the run with two occurrences of a wide action replaced by one that chooses the sum of their numbers. If a failure depends
 * on a total, no step can be removed by itself.
 */
export function* withAmountsMerged(run: Run): IterableIterator<Run> {
  const { system, choices } = run
  const isWide = (step: number): boolean =>
    (system.native?.costOf(choices[step]!.alternative)?.combinations ?? 0) > NARROW_OUTCOMES_MAX
  const choicesAt = (step: number) => storedChoicesIn(system.native!.labelOf(choices[step]!.alternative))
  let labels: ReturnType<typeof labelsOf> | undefined
  for (let later = run.length - 1; later > 0; later--) {
    if (picksAt(run, later).length === 0) continue
    const earlier = choices.findLastIndex(({ event }, step) => step < later && event === choices[later]!.event)
    if (earlier < 0 || !isWide(earlier)) continue
    const [kept, added] = [choicesAt(earlier), choicesAt(later)]
    for (const [position, choice] of kept.entries()) {
      const [amount, other] = [choice.option, added[position]?.option]
      if (typeof amount !== 'number' || typeof other !== 'number') continue
      const label = JSON.stringify(kept.with(position, { label: choice.label, option: amount + other }))
      const [merged, { event }] = [run.prefix(earlier), choices[earlier]!]
      const isTaken = catchModelError(() => {
        const alternative = system.native!.withLabel(merged.last[0]!, operandOf(event), label)
        if (alternative === undefined) return false
        if (system.successor(merged.last, event, alternative)[0] === merged.last[0]) return false
        merged.take({ event, alternative })
        return true
      })
      labels ??= labelsOf(run)
      if (isTaken === true) yield continueWith(merged, labels.toSpliced(later, 1).slice(earlier + 1), 'content')
    }
  }
}
