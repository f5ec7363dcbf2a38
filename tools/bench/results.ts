/** Maintains `tools/bench/RESULTS.md`. Each benchmark command replaces its own section. */
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { arch, cpus, totalmem } from 'node:os'
import { mayRecord } from './load.js'
import { fromRoot } from './paths.js'
import { withFigures } from './readme.js'
import { table } from './text.js'

/** The file is in the source tree, not in `dist/`. */
const FILE = fromRoot('tools/bench/RESULTS.md')
const README = fromRoot('README.md')

export interface Section {
  /** The identifier of the section to replace. */
  readonly name: string
  readonly title: string
  readonly command: string
  /** Versions of the compared tools, such as `porcupine v1.3.1`. */
  readonly versions?: readonly string[]
  /** Whether the section has only counts, which do not depend on the machine or its load. */
  readonly isDeterministic?: boolean
  /** The content, in Markdown. */
  readonly body: string
}

/** Returns the current text of a section, or an empty string. */
export function sectionText(name: string): string {
  const text = readFileSync(FILE, 'utf8')
  const [begin, end] = [text.indexOf(`<!-- begin ${name} -->`), text.indexOf(`<!-- end ${name} -->`)]
  return begin === -1 || end === -1 ? '' : text.slice(begin, end)
}

/** Replaces a section, or appends it if it is new. Writes nothing if the machine was under load. */
export function writeSection({ name, title, command, versions = [], isDeterministic, body }: Section): void {
  if (!isDeterministic && !mayRecord(title)) return
  const marks = { begin: `<!-- begin ${name} -->`, end: `<!-- end ${name} -->` }
  const facts = [`\`${command}\``, ...(isDeterministic ? [] : [machine()]), ...versions].join(' · ')
  const section = `${marks.begin}\n## ${title}\n\n${facts}\n\n${body.trim()}\n${marks.end}\n`
  const old = readFileSync(FILE, 'utf8')
  const [begin, end] = [old.indexOf(marks.begin), old.indexOf(marks.end)]
  const text =
    begin === -1 || end === -1
      ? `${old.trimEnd()}\n\n${section}`
      : `${old.slice(0, begin)}${section}${old.slice(end + marks.end.length + 1)}`
  replaceFile(FILE, text)
  replaceFile(README, withFigures(readFileSync(README, 'utf8'), sectionText))
}

export interface TableResult extends Omit<Section, 'command' | 'body'> {
  readonly about: string
  readonly header: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** Prints the result of the command `bench <group> <name>`, and writes its section if `isRecorded`. */
export function reportTable(
  group: string,
  { name, about, header, rows, ...section }: TableResult,
  isRecorded: boolean,
): void {
  table(about, header, rows)
  if (!isRecorded) return
  const [command, body] = [`npm run bench -- ${group} ${name}`, `${about}\n\n${markdown(header, rows)}`]
  writeSection({ ...section, name: `${group}-${name}`, command, body })
}

function replaceFile(file: string, text: string): void {
  writeFileSync(`${file}.${process.pid}`, text)
  renameSync(`${file}.${process.pid}`, file)
}

export function machine(): string {
  const memory = Math.round(totalmem() / 2 ** 30)
  return `Node ${process.version}, ${arch()}, ${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}, ${memory} GiB`
}

/** Formats a Markdown table with a left-aligned first column and right-aligned numbers. */
export function markdown(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`
  return [line(header), line(header.map((_, i) => (i === 0 ? '---' : '---:'))), ...rows.map(line)].join('\n')
}
