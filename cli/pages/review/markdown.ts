/** Blocks of Markdown. Each takes plain text, masks its secrets, and keeps it from being read as markup. */
import { maskText } from '../../../kernel/base/secrets/index.js'
import { fenceCode, markdownText } from '../../../traces/export/index.js'
import { escapeInvisible } from '../../../traces/render/index.js'

/** Secrets are masked first, because an escaped one would not be recognised. */
export const plainText = (text: string): string => markdownText(maskText(text))

export const heading = (level: number, text: string): string => `${'#'.repeat(level)} ${plainText(text)}`

export const bullets = (items: readonly string[]): string =>
  [...new Set(items)].flatMap((item) => (item === '' ? [] : `- ${plainText(item)}`)).join('\n')

/** Empty without rows. A column without any text is left out. */
export function textTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return ''
  const used = <Cell>(cells: readonly Cell[]): Cell[] => cells.filter((_, i) => rows.some((row) => row[i] !== ''))
  const lines = [head, head.map(() => '---'), ...rows.map((row) => row.map(plainText))]
  return lines.map((cells) => `| ${used(cells).join(' | ')} |`).join('\n')
}

export const codeBlock = (language: string, text: string): string =>
  fenceCode(maskText(text).trimEnd().replaceAll('\t', '  ').split('\n').map(escapeInvisible).join('\n'), language)

/** Leaves out a section that has no content. */
export const titled = (level: number, title: string, blocks: readonly string[]): string[] =>
  blocks.every((block) => block === '') ? [] : [heading(level, title), ...blocks]
