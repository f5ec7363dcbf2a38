/** Refuses a comparison of a process's position with a label that the process does not have. It would have one result in every state. */
import { listText } from '../../kernel/base/index.js'
import { locationSuffix } from '../../kernel/guards/index.js'
import { canonicalText, toJson, unknownNameError } from '../../kernel/index.js'
import type { MachineSystem } from '../../kernel/machine/index.js'
import { LABEL_VARIABLE } from '../../kernel/machine/processes/index.js'
import { translationOf } from '../../kernel/machine-adapter/internal.js'
import { type CodePart, findComparedStrings, type NamedProcess } from '../../kernel/user-code/source/index.js'

type Process = NonNullable<MachineSystem['translation']>['processes'][number]

const textOfId = (id: unknown): string => canonicalText(toJson(id))

const isNamedBy = (named: NamedProcess, { ids, labels }: Process): boolean =>
  'id' in named ? ids.map(textOfId).includes(textOfId(named.id)) : named.labels.join() === labels.join()

const labelsOf = (processes: readonly Process[]): string[] => [
  ...new Set([...processes.flatMap(({ labels }) => labels), 'done']),
]

/** Expects a machine with processes, and throws `ModelError`. A label that the process has in any configuration is accepted, since all of them share the code. */
export function checkComparedLabels({ machine, translation }: MachineSystem, parts: readonly CodePart[]): void {
  const all = [
    ...translation!.processes,
    ...Object.values(machine.definition.configs).flatMap((config) => translationOf(machine, config)!.processes),
  ]
  for (const { text, alternatives, read, location } of parts.flatMap((code) =>
    findComparedStrings(code, LABEL_VARIABLE),
  )) {
    const refuse = (what: string, processes: readonly Process[]): never => {
      const error = unknownNameError(machine.name, `at to be compared with a label ${what}`, text, labelsOf(processes))
      error.message += locationSuffix(location)
      throw error
    }
    if (!labelsOf(all).includes(text)) refuse('outside blocks', translation!.processes)
    const owners = read?.map((named) => all.filter((process) => isNamedBy(named, process)))
    if (owners === undefined || owners.some((each) => each.length === 0)) continue
    // One list of labels may serve several kinds of process, so it needs only one label of this one.
    if (!alternatives.some((label) => labelsOf(owners.flat()).includes(label)))
      refuse(`of ${listText([...new Set(owners.flat().map(({ name }) => name))], 'or')}`, owners.flat())
  }
}
