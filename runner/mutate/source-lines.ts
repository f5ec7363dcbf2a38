/** Finds the line of the handler, list, action or step that a mutant changes. */
import { mutatorOf } from '../../explore/analyses/mutation/index.js'
import type { CodeLine } from '../../traces/index.js'
import { namedTarget } from '../loading/targets.js'
import { relativeTo } from '../platform/file-names.js'
import type { MutateFlags } from './options.js'

/** The function takes the id of a mutant. A shipped protocol records no locations. */
export async function mutantLocator(word: string, flags: MutateFlags): Promise<(id: string) => CodeLine | undefined> {
  const { protocol } = await namedTarget(word, 'mutate', flags)
  return (id) => {
    const location = mutatorOf(protocol).locate(id.slice(0, id.indexOf(': ')))
    return location && { file: relativeTo('.', location.file)!, line: location.line }
  }
}
