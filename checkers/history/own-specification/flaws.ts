/** Finds mistakes in a user's specification that would let a wrong history pass. */
import type { History, Value } from '../../../kernel/base/index.js'
import { captureStack, inspectResultUse, type ResultUse } from '../../../kernel/user-code/source/index.js'
import { isBuiltInOperation } from '../built-in.js'
import type { Operation } from '../operation.js'
import {
  type Call,
  isRejection,
  type OperationSpecification,
  type reject,
  type SequentialSpecification,
  watchRejections,
} from '../specification.js'
import { EventTable } from '../table.js'
import { SpecificationProbe } from './probe.js'
import { type Sample, sampleOf } from './sample.js'

const OTHER_RESULTS: readonly Value[] = [null, true, false, -1]
const STEP_FRAMES_MAX = 6

/** What the source of each step does with its rejections. It is known once the step has called `reject`. */
const rejectionUses = new WeakMap<object, ResultUse>()

/**
 * @param isOneOfMany whether the history may be one of many short ones, as those of a program are. That it lacks an operation
 * then says nothing about the specification.
 */
export function findStepMistake(probe: SpecificationProbe, sample: Sample, isOneOfMany = false): string | undefined {
  const lacksObserver =
    isOneOfMany &&
    Object.entries(probe.specification.operations).some(([f, { kind }]) => kind !== 'write' && !sample.calls.has(f))
  return findLostRejection(probe, sample, lacksObserver) ?? findUpdateOfAllKeys(probe, sample, lacksObserver)
}

/** Like `findStepMistake`, for events that were not read for this specification. */
export function findMistakeOnEvents(
  specification: SequentialSpecification<unknown>,
  events: History | EventTable,
  isOneOfMany: boolean,
): string | undefined {
  // A search checks every history of a model, so skip a specification that only adds writes to a single built-in object.
  const hasKeys = events instanceof EventTable ? events.keys !== undefined : events.some(({ key }) => key !== undefined)
  const rules = Object.values(specification.operations)
  if (!hasKeys && rules.every((each) => each.kind === 'write' || isBuiltInOperation(each))) return undefined
  const probe = new SpecificationProbe(specification)
  return findStepMistake(probe, sampleOf(events, probe), isOneOfMany)
}

/**
 * A correct step may build a rejection that it does not need, or keep a flag in its state. So unless its source shows the
 * mistake, only a step that never rejects is suspect.
 */
function findLostRejection(
  probe: SpecificationProbe,
  { calls, changes }: Sample,
  lacksObserver: boolean,
): string | undefined {
  const { initial, operations } = probe.specification
  const states = [initial, ...changes.map(({ state }) => state)]
  const trials = [...calls]
    .filter(([f]) => operations[f]!.kind !== 'write')
    .map(([f, ofName]) => ({ f, signs: tryToGetRejected(operations[f]!, states, ofName) }))
  const acceptsEverything = !lacksObserver && trials.every(({ signs }) => signs !== undefined)
  for (const { f, signs } of trials) {
    // A verdict must not depend on what earlier histories have shown of the step.
    if (signs === undefined || signs.callsReject) {
      const { lostAt = '', isKept } = rejectionUses.get(operations[f]!.step) ?? {}
      if (lostAt !== '' || (signs !== undefined && !isKept))
        return `the step of ${f} calls reject(why) without returning it${lostAt}`
    }
    if (signs === undefined) continue
    if (flagOf(initial) === undefined || signs.changesType)
      if (signs.flagsResult || (signs.returnsFalse && acceptsEverything))
        return `the step of ${f} returns a success flag, which counts as a state; return the next state alone, or reject(why)`
  }
  return undefined
}

type Signs = Record<'callsReject' | 'returnsFalse' | 'flagsResult' | 'changesType', boolean>

/** Returns `undefined` if the step can reject, and otherwise the signs that it was meant to. */
function tryToGetRejected(
  rules: OperationSpecification<unknown>,
  states: readonly unknown[],
  calls: readonly Call[],
): Signs | undefined {
  if (isBuiltInOperation(rules)) return undefined
  const signs = { callsReject: false, returnsFalse: false, flagsResult: false, changesType: false }
  const onReject = (callee: typeof reject): void => {
    signs.callsReject = true
    rejectionUses.getOrInsertComputed(rules.step, () => inspectResultUse(captureStack(callee, STEP_FRAMES_MAX)))
  }
  for (const state of states)
    for (const call of calls) {
      const flags = new Set<boolean | undefined>()
      for (const output of [call.output, ...OTHER_RESULTS]) {
        try {
          const result = watchRejections(() => rules.step(state, { ...call, output }), onReject)
          if (isRejection(result)) return undefined
          signs.changesType ||= typeof result !== typeof state
          flags.add(flagOf(result))
        } catch {
          // A step need not answer a call that was never recorded in this state.
        }
      }
      signs.returnsFalse ||= flags.has(false)
      signs.flagsResult ||= flags.has(false) && flags.has(true)
    }
  return signs
}

/** The `ok` of `ok`, `[ok, state]` or `{ ok, state }`. */
function flagOf(result: unknown): boolean | undefined {
  const isPair = Array.isArray(result) && result.length === 2
  const flag = isPair ? result[0] : ((result as { ok?: unknown } | null)?.ok ?? result)
  return typeof flag === 'boolean' ? flag : undefined
}

/** Operations without a key form an object of their own. That is intended only if it can change and is observed. */
function findUpdateOfAllKeys(
  probe: SpecificationProbe,
  { calls, changes, used }: Sample,
  lacksObserver: boolean,
): string | undefined {
  const { specification } = probe
  if (specification.partition === undefined) return undefined
  const hasKey = (call: Operation): boolean => (probe.objectOf(call, used) ?? '') !== ''
  const all = [...calls.values()].flat()
  const keyedNames = new Set(all.filter(hasKey).map(({ f }) => f))
  if (keyedNames.size === 0) return undefined
  const keyless = all.filter((call) => !hasKey(call))
  const canChange = keyless.some((call) => probe.changeOf(specification.initial, call) !== undefined)
  const mayBeObserved = lacksObserver || keyless.some(({ f }) => specification.operations[f]!.kind !== 'write')
  if (canChange && mayBeObserved) return undefined
  const update = keyless.find(
    (call) => !keyedNames.has(call.f) && changes.some(({ state }) => probe.changeOf(state, call) !== undefined),
  )
  return update && `${update.f} has no key, so it had no effect on any key; remove partition if an operation spans keys`
}
