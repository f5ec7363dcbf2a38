/** Properties that need no specification: the program, serving one request at a time, is its own. */

import { stringifyThrown } from '../../../kernel/base/index.js'
import { type Callee, guardState } from '../../../kernel/guards/index.js'
import { type AnyView, ModelError, markShipped, type System } from '../../../kernel/index.js'
import { markSimplifiable, VIEW_SOURCE, type ViewSource } from '../../../kernel/internal.js'
import { finallyHolds, type Property, type PropertyOptions } from '../../../properties/kinds/index.js'
import { checkCallOptions } from '../../shared/index.js'
import { groupRetries, hasOverlap } from './attempts.js'
import { SerialJudge, type SerialRule } from './judge.js'
import { hasFaults } from './observed-outcome.js'
import { simulatedPrograms } from './simulated-programs.js'

/** The options of `behavesSerially` and `retriesAreIdempotent`. */
export interface SerialOptions<View = unknown> extends Pick<PropertyOptions<View>, 'title' | 'only' | 'refuted'> {
  /**
   * Columns, fields, tables and keys to leave out, such as `'version'`, `'orders.note'`, `'reply.body.total'` or
   * `'cache:*'`. A name matches the end of a path, and `*` matches any text.
   */
  readonly ignore?: readonly string[]
  /** The most states of serial runs to search for one outcome. Default: 400,000 divided by the simulation's `stepCost`. */
  readonly states?: number
}

const STATES_DEFAULT = 400_000

/**
 * In every quiescent state, the replies and all stored data equal those of some run of the same operations one at a time,
 * without faults. Generated ids and times may differ. An operation with an unknown result may count or not.
 *
 *     export const checks = suite(wallet, [behavesSerially({ ignore: ['audit_log'] })])
 */
export function behavesSerially<View>(options: SerialOptions<View> = {}): Property<View> {
  return serialProperty(behavesSerially, options, {
    name: 'behaves serially',
    claim: 'has this outcome',
    group: (attempts) => attempts.map((attempt) => [attempt]),
    tested: ({ requests, history }, run, system) =>
      hasOverlap(history) || hasFaults(system) || (run.hasBackgroundWork && requests.length > 1) ? requests : [],
    untested: 'no two operations overlapped and there are no faults, so every run was serial; add a client or a fault',
  })
}

/**
 * Equal operations of the workload are attempts of one request. In every quiescent state, all stored data, and the reply
 * to one attempt, equal those of a serial run in which each request is made once. No attempt is told another id than the
 * one that is stored.
 *
 *     workload: [[pay, pay], [pay]],
 */
export function retriesAreIdempotent<View>(options: SerialOptions<View> = {}): Property<View> {
  return serialProperty(retriesAreIdempotent, options, {
    name: 'retries are idempotent',
    claim: 'that makes each request once has this outcome',
    group: groupRetries,
    tested: ({ requests }) => requests.filter(({ length }) => length > 1),
    untested: 'no request was made twice; repeat an operation in the workload, with the same arguments',
  })
}

function serialProperty<View>(callee: Callee, options: SerialOptions<View>, rule: SerialRule): Property<View> {
  checkCallOptions(callee, callee.name, options, ['ignore', 'states', 'title', 'only', 'refuted'])
  const { ignore = [], states, ...common } = options
  if (!Array.isArray(ignore) || ignore.some((name) => typeof name !== 'string' || name === ''))
    throw new ModelError(callee.name, `expected ignore to be a list of names, got ${JSON.stringify(ignore)}`)
  if (states !== undefined && !(Number.isInteger(states) && states > 0))
    throw new ModelError(callee.name, `expected states to be a whole number of at least 1, got ${states}`)
  const judges = new WeakMap<System, SerialJudge>()
  const withJudge = <T>(given: View, use: (judge: SerialJudge, view: AnyView, property: string) => T): T => {
    const { system }: Partial<ViewSource> = Reflect.get(given as object, VIEW_SOURCE) ?? {}
    const { scope } = guardState
    // The serial runs call handlers, which have guards of their own.
    guardState.scope = undefined
    try {
      const runtime = system?.cluster.protocol.definition.runtime
      const programs = runtime && simulatedPrograms.get(runtime)
      if (programs === undefined)
        throw new ModelError(callee.name, 'expected the suite of a simulation, got that of another protocol')
      const settings = { ignore, statesMax: states ?? Math.ceil(STATES_DEFAULT / runtime!.stepCost) }
      const judge = judges.getOrInsertComputed(system!, () => new SerialJudge(system!, programs, rule, settings))
      return use(judge, given as AnyView, scope?.property ?? rule.name)
    } catch (error) {
      // Any other exception of a predicate would count as a violation.
      if (scope)
        scope.failure ??=
          error instanceof ModelError ? error : new ModelError(scope.place, stringifyThrown(error), { cause: error })
      throw error
    } finally {
      guardState.scope = scope
    }
  }
  const holds = (given: View): boolean => withJudge(given, (judge, view, property) => judge.holds(view, property))
  markShipped(holds)
  markSimplifiable([holds])
  return finallyHolds(rule.name, holds, {
    ...common,
    explain: (given) => withJudge(given, (judge, view) => judge.explain(view)),
  })
}
