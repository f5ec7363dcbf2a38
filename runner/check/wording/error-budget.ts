/**
 * Finds the budget of errors in a configuration, so that reports can state it beside the fault budgets, as in
 * `at most 1 crash and 1 error per node`.
 *
 * These errors are failures that a model injects itself, such as a write to disk that fails. A handler offers one as an
 * outcome of `choose`, so the kernel does not know it as a fault, and a report would claim "no faults" for runs that
 * have them. By convention, the configuration's field `errors` says how many each node may report in a run, and the
 * handlers enforce that (see `docs/guide/protocols.md`).
 */
import { errorsFieldOf } from '../../../kernel/base/index.js'
import { catchModelError, modelKind } from '../../../kernel/index.js'
import { buildCluster, perConfig } from '../../../kernel/system/index.js'
import type { Target } from '../../loading/index.js'

/**
 * The options of a protocol that may be computed from its configuration, and that a budget of errors would not affect.
 */
const OTHER_USES = ['cluster', 'workload', 'faults', 'bounds'] as const

/**
 * Returns how many errors each node may report, or 0 if the configuration has no such budget or cannot be built.
 *
 * A model may use the name `errors` for an unrelated number, such as how many crashes it tolerates. A real budget
 * matters only to the handlers. So if setting the field to 0 changes the nodes, the workload, the fault budgets or the
 * bounds, it is not taken for one.
 */
export function errorBudgetOf({ protocol, config: given }: Pick<Target, 'protocol' | 'config'>): number {
  if (!modelKind(protocol).hasFaults) return 0
  const budget = catchModelError(() => {
    const { config } = buildCluster(protocol, { config: given })
    const errors = errorsFieldOf(config)
    const isUsedBy = (option: (typeof OTHER_USES)[number]): boolean => {
      const textWith = (each: object): string =>
        JSON.stringify(perConfig(protocol.name, option, protocol.definition[option], each))
      return textWith(config) !== textWith({ ...config, errors: 0 })
    }
    return errors > 0 && !OTHER_USES.some(isUsedBy) ? errors : 0
  })
  return budget instanceof Error ? 0 : budget
}
