/** Resolves `faultline check <system>` to the configuration that represents the real system. */
import type { CheckFlags } from '../../runner/check/index.js'
import { type CitedSystem, shippedSuite, unknownSystemModel } from '../../runner/loading/index.js'
import { faultlineCommand, UsageError } from '../../runner/platform/index.js'
import { designsOfSystem } from '../descriptions/system-designs.js'
import { anomalyOfDesign, checkArguments } from '../text/anomalies.js'

type Selection = Pick<CheckFlags, 'config' | 'property'>

export interface SystemCheck {
  readonly target: string
  readonly selection: Selection
  /** Says what is checked in place of the system. */
  readonly note: string
}

/** Throws `UsageError` for any other design of the model, because its verdict would be taken for the system's. */
export async function systemCheck(system: CitedSystem, { config, property }: Selection): Promise<SystemCheck> {
  const designs = designsOfSystem(system)
  if (designs.length === 0) throw unknownSystemModel(system.name, system)
  const design = designs.find((each) => config === undefined || each.config === config)
  if (design === undefined)
    throw new UsageError(
      `expected a config that represents ${system.title} (${designs.map((each) => each.config).join(', ')}), got ${config}\n` +
        `For any other, name the model: ${faultlineCommand('check', designs[0]!.model, '--config', config!)}`,
    )
  const anomaly = anomalyOfDesign((await shippedSuite(design.model))!, design)
  const [target] = checkArguments(design.model, anomaly)
  const selected = property ?? (anomaly.needsProperty ? anomaly.property : undefined)
  return {
    target: target!,
    selection: { config: design.config, ...(selected !== undefined && { property: selected }) },
    note:
      `note: checking ${target} in the config ${design.config}, which represents ${design.title}.\n` +
      `For the limits of that model, and what else can go wrong: ${faultlineCommand('list', system.name)}`,
  }
}
