/** The section of a review page that says what a variant or an edited copy changes, and what that gains and costs. */
import { type DesignEdits, designEditsOf } from '../../../runner/check/causes/index.js'
import type { TargetOutcome } from '../../../runner/check/index.js'
import { relativeTo } from '../../../runner/platform/index.js'
import { changeFindings } from '../../text/change-text.js'
import { bullets, codeBlock, plainText } from './markdown.js'

const VERBS = { added: 'Adds', replaced: 'Replaces', removed: 'Removes' } as const

const fieldsText = (fields: readonly string[]): string => (fields.length === 0 ? 'nothing' : fields.join(', '))

const entryText = ({ path, type, fields }: DesignEdits['entries'][number]): string =>
  `${VERBS[type]} ${path}${fields ? `: a restart keeps ${fieldsText(fields.own)} (base: ${fieldsText(fields.base)})` : ''}`

/** `outcomes` are those of one suite. */
export async function changeBlocks(outcomes: readonly TargetOutcome[], hasSource: boolean): Promise<string[]> {
  const { suite, reference } = outcomes[0]!.target
  const edits = await designEditsOf(suite, reference.file)
  if (edits === undefined) return []
  const findings = changeFindings(outcomes)
  return [
    plainText(`${edits.isCopy ? 'An edited copy' : 'A variant'} of ${edits.base}.`),
    bullets(edits.entries.map(entryText)),
    ...edits.excerpts.flatMap(({ file, line, lines }) => [
      plainText(`${edits.isCopy ? 'Edited' : 'Defined'} at ${relativeTo('.', file)}:${line}.`),
      hasSource ? codeBlock('ts', lines.join('\n')) : '',
    ]),
    findings.length === 0 ? '' : 'Compared with the base:',
    bullets(findings),
  ]
}
