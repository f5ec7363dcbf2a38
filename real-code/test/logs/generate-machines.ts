/** Writes the logs that a correct implementation of a machine would write, with parts hidden in several ways. */
import { describe, type Run, toJson } from '../../../kernel/index.js'
import { variableToJson } from '../../../kernel/machine/internal.js'
import {
  type ActionMessage,
  machineOf,
  packedStateOf,
  storedChoicesIn,
} from '../../../kernel/machine-adapter/internal.js'
import type { MachineLogLine } from '../../../properties/kinds/logs/index.js'
import { type Hidings, halfOf, pick, type Random, spelledOut } from './generate.js'

/** The step that picks an initial state has no line. */
export function linesOfMachineRun({ system, states, choices }: Run): MachineLogLine[] {
  const { actions, layout } = machineOf(system).system
  return choices.flatMap((choice, i) => {
    const event = describe(system, states[i]!, choice) as unknown as { message: ActionMessage; choice?: string }
    const instance = actions.find(({ label }) => label === event.message.label)
    if (instance === undefined) return []
    const after = packedStateOf(system, states[i + 1]!)!
    const picks = storedChoicesIn(event.choice ?? '').map(({ label, option }) => [label, option])
    return {
      action: instance.action,
      parameters: spelledOut(toJson(instance.parameters)) as unknown[],
      choices: spelledOut(Object.fromEntries(picks)) as Record<string, unknown>,
      state: spelledOut(Object.fromEntries(layout.variables.map((each) => [each.name, variableToJson(after, each)]))),
    }
  })
}

const withHalfOfFields = (random: Random, { action, state, ...others }: MachineLogLine): MachineLogLine => ({
  action: action!,
  state: halfOf(random, state!),
  ...halfOf(random, others),
})

export const MACHINE_HIDINGS: Hidings<MachineLogLine> = {
  nothing: (log) => ({ files: { log } }),
  'half of the fields': (lines, random) => ({ files: { log: lines.map((line) => withHalfOfFields(random, line)) } }),
  actions: (lines) => ({ files: { log: lines.map(({ state }) => ({ state: state! })) } }),
  'one action': (lines, random) => {
    const action = pick(random, lines).action!
    const log = lines.filter((line) => line.action !== action)
    return log.length === 0 ? { files: { log: lines } } : { files: { log }, options: { unlogged: [{ action }] } }
  },
  'a tenth of the steps': (lines, random) => ({
    files: { log: lines.filter((_, i) => i === 0 || random() > 0.1) },
    options: { unlogged: [{}] },
  }),
  'the order of files': (lines, random) => ({
    files: Object.fromEntries(Map.groupBy(lines, () => pick(random, ['a', 'b']))),
  }),
}
