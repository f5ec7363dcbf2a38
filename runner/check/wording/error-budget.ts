/** Finds how many errors each node of a configuration may report. */
import { errorsFieldOf } from '../../../kernel/base/index.js'
import { catchModelError, modelKind } from '../../../kernel/index.js'
import { buildCluster, perConfig } from '../../../kernel/system/index.js'
import type { Target } from '../../loading/index.js'

const OTHER_USES = ['cluster', 'workload', 'faults', 'bounds'] as const

/** The result is 0 if the field `errors` means something else: if the nodes, operations or other budgets depend on it. */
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
