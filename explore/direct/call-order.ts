/**
 * Finds state that a model keeps outside its nodes or variables, by its behaviour. A value that is set once, such as the
 * first owner of a lock, makes every repeated call agree, just as a cache does. But fresh copies of the model's source
 * that get the same calls in opposite orders set it differently, whereas a cache, a lazy constant or a counter that
 * nothing reads changes no result. A value that is computed once from the configuration agrees in both orders, so two more
 * copies are compared, of which one serves another configuration first, as the model does in the check of a whole suite.
 */
import { locationSuffix, type ModelWarning, makeWarning, type SourceLocation } from '../../kernel/guards/index.js'
import { type AnyProtocol, canonicalText, type SystemOptions } from '../../kernel/index.js'
import { type UnknownVerdict, unknownVerdict } from '../judging/unknown-cause.js'
import type { CalledCode, CallLog } from './direct-model.js'
import { type ModelCopy, sampleResultsOf } from './sample-results.js'

export interface Copies {
  /** Evaluates the model's source again. Resolves with `undefined` if that is not possible. */
  load(): Promise<ModelCopy | undefined>
  /** Whether to try a second pair of orders, which doubles the cost. */
  readonly isThorough: boolean
}

/**
 * Copies also differ if the source draws a random constant. So a difference counts only if each order gives its result
 * this many more times, which even the toss of a coin does only once in 65,536 cases.
 */
const CONFIRMATIONS = 8

const UNKNOWN_LOCATION: SourceLocation = { file: '', line: 0, column: 0 }

interface ModuleState {
  /** It applies to every property. */
  readonly gap: UnknownVerdict
  readonly warning: ModelWarning
}

/** The configuration that is checked, and another one of its suite. */
export interface Neighbours {
  readonly own: SystemOptions
  readonly other: SystemOptions
}

/** The results of one copy, by the index of a call or by the name of what was sampled. */
type Results = ReadonlyMap<number | string, string>
type Trial = (copy: ModelCopy) => Results | undefined

/** Returns `undefined` if no result depends on the earlier calls, or if the source cannot be copied. */
export async function findModuleState(
  log: CallLog,
  copies: Copies,
  neighbours: Neighbours | undefined,
): Promise<ModuleState | undefined> {
  const found = await findDifference(trialPairsOf(log, copies.isThorough, neighbours), copies)
  if (found === undefined) return undefined
  const { name, location }: CalledCode =
    typeof found === 'number' ? log.describe(found) : { name: found, location: undefined }
  const problem = `the result of ${name} depends on earlier calls, through a module-level value`
  const advice = "Searches neither store nor restore it, so it mixes all runs; keep it in the model's state"
  return {
    gap: unknownVerdict('undecided', problem + locationSuffix(location)),
    warning: makeWarning('shared-state', `${problem}. ${advice}`, location ?? UNKNOWN_LOCATION),
  }
}

/** The two trials of a pair give the same results, unless the model has module-level state. */
function trialPairsOf(log: CallLog, isThorough: boolean, neighbours: Neighbours | undefined): Trial[][] {
  const orders = ordersOf(log).slice(0, isThorough ? 2 : 1)
  const inOrder =
    (order: readonly number[]): Trial =>
    (copy) =>
      callInOrder(log, copy.protocol, order)
  const pairs = orders.map((order) => [inOrder(order), inOrder(order.toReversed())])
  if (neighbours === undefined) return pairs
  // The calls come first, because a difference in one of them can be named more exactly.
  const alone: Trial = (copy) =>
    new Map([
      ...(inOrder(orders[0] ?? [])(copy) ?? []),
      ...(attempt(() => sampleResultsOf(copy, neighbours.own)) ?? []),
    ])
  const afterOther: Trial = (copy) => {
    // An error in the other configuration is for its own check to report.
    attempt(() => sampleResultsOf(copy, neighbours.other))
    return alone(copy)
  }
  return [...pairs, [alone, afterOther]]
}

async function findDifference(pairs: readonly Trial[][], copies: Copies): Promise<number | string | undefined> {
  const resultsOf = async (trial: Trial): Promise<Results | undefined> => {
    const copy = await copies.load()
    return copy && trial(copy)
  }
  for (const trials of pairs) {
    const [first, second] = [await resultsOf(trials[0]!), await resultsOf(trials[1]!)]
    if (first === undefined || second === undefined) return undefined
    let suspects = [...first.keys()].filter((key) => first.get(key) !== second.get(key))
    for (let i = 0; i < 2 * CONFIRMATIONS && suspects.length > 0; i++) {
      const [again, earlier] = [await resultsOf(trials[i % 2]!), i % 2 === 0 ? first : second]
      suspects = suspects.filter((key) => again !== undefined && again.get(key) === earlier.get(key))
    }
    if (suspects.length > 0) return suspects[0]
  }
  return undefined
}

/**
 * An order and its reverse agree if the first and the last call that set a value set the same one. In the order of the
 * runs that is common, for example if both are calls of one node. So the calls are first tried sorted by their inputs.
 */
function ordersOf({ keys }: CallLog): number[][] {
  if (keys.length === 0) return []
  const asMade = [...keys.keys()]
  const compare = (a: number, b: number): number =>
    keys[a]!.reduce((difference, part, i) => difference || part - (keys[b]![i] ?? 0), 0)
  return [asMade.toSorted(compare), asMade]
}

/** Returns the results by the index of the call. A copy that cannot be set up gives none. */
function callInOrder(log: CallLog, copy: AnyProtocol, order: readonly number[]): Results | undefined {
  const callCopy = attempt(() => log.callerOf(copy))
  if (callCopy === undefined) return undefined
  // A call may fail in this order only, which is a difference like any other.
  return new Map(order.map((call) => [call, attempt(() => canonicalText(callCopy(call))) ?? 'threw']))
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action()
  } catch {
    return undefined
  }
}
