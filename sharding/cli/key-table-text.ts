/** The table of verdicts of `spark history`. */
import stringWidth from 'string-width'
import { type Style, styleOf } from '../../cli/text/style.js'
import { showValue } from '../../kernel/base/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { count, escapeInvisible, withCommas } from '../../traces/render/index.js'
import type { KeyTable, KeyVerdict } from '../spark/index.js'

const ROWS_MAX = 20
const KEY_WIDTH_MAX = 40
const INDENT = '    '

/** Example: `2 of 300 keys are not linearizable, 1 is unknown`. */
export function keysVerdictText({ counts, keys, checker }: KeyTable): string {
  const { invalid, unknown } = counts
  const are = (total: number): string => (total === 1 ? 'is' : 'are')
  const some = (total: number): string => `${withCommas(total)} of ${count(keys.length, 'key')} ${are(total)}`
  if (invalid > 0)
    return `${some(invalid)} not ${checker}${unknown > 0 ? `, ${withCommas(unknown)} ${are(unknown)} unknown` : ''}`
  if (unknown > 0) return `${some(unknown)} unknown`
  return keys.length === 1 ? `the only key is ${checker}` : `all ${count(keys.length, 'key')} are ${checker}`
}

const keysFacts = ({ operations, rows, model }: KeyTable): string[] => [
  `${count(operations, 'operation')} in ${count(rows, 'row')}${model === '' ? '' : ` as ${model}`}`,
]

/** For a history that was not split, returns only the notes: its own report has the verdict. */
export function keyTableText(table: KeyTable, flags: OutputFlags): string {
  const style = styleOf(flags)
  const notes = flags.quiet ? [] : table.notes.map((note) => `note: ${escapeInvisible(note)}`)
  if (table.unsplit !== undefined) return notes.map((note) => `${note}\n`).join('')
  const headline = `${style.mark(table.verdict)} ${keysVerdictText(table)}  ${style.colors.dim(keysFacts(table).join(', '))}`
  const body = flags.quiet ? [] : [...notes, '', ...rowsOf(table.keys, style)]
  return [headline, ...body.map((line) => (line === '' ? '' : INDENT + line))].map((line) => `${line}\n`).join('')
}

function rowsOf(keys: readonly KeyVerdict[], { mark, colors }: Style): string[] {
  const shown = keys.slice(0, ROWS_MAX)
  const names = shown.map(({ key }) => escapeInvisible(showValue(key, KEY_WIDTH_MAX)))
  const width = Math.max(...['key', ...names].map((name) => stringWidth(name)))
  const row = (name: string, operations: string, verdict: string): string =>
    `${name}${' '.repeat(width - stringWidth(name))}  ${operations.padStart('operations'.length)}  ${verdict}`
  const rows = shown.map(({ verdict, operations, reason, error, vacuous }, i) => {
    const why = verdict === 'unknown' ? `: ${escapeInvisible(error ?? reason ?? '')}` : vacuous ? ', but vacuous' : ''
    return row(names[i]!, withCommas(operations), `${mark(verdict)} ${verdict}${why}`)
  })
  const more = keys.length > ROWS_MAX ? [`and ${withCommas(keys.length - ROWS_MAX)} more: --json lists every key`] : []
  return [colors.dim(row('key', 'operations', 'verdict')), ...rows, ...more]
}
