/** Reads the models of the tour from its pages, with their fixes and the output that the pages show. */
import { readdirSync, readFileSync } from 'node:fs'
import { marked, type Tokens } from 'marked'
import { PACKAGE } from '../../runner/platform/index.js'

const ROOT = new URL('.', PACKAGE)
const TOUR = 'docs/tour/'

export interface TourModel {
  /** The path of the page, relative to the repository. */
  readonly page: string
  /** The file name in the model's first line. */
  readonly file: string
  readonly source: string
  /** The source with all diffs of the page applied. */
  readonly fixed: string
  /** The part of the output of `check` that the page shows for `source`. */
  readonly counterexample: string
  /** The part of the output of `exhaust` that the page shows for `fixed`. */
  readonly proof: string
}

/** Applies one hunk without a header. Throws unless its context and removed lines occur exactly once, as whole lines. */
export function applyHunk(source: string, hunk: string): string {
  const lines = hunk.split('\n')
  if (lines.some((line) => !/^[ +-]/.test(line)))
    throw new Error(`expected a space, + or - at the start of each line, got:\n${hunk}`)
  const without = (sign: string) => lines.filter((line) => line[0] !== sign).map((line) => line.slice(1))
  const [before, after] = [without('+'), without('-')]
  const target = source.split('\n')
  const starts = [...target.keys()].filter((start) => before.every((line, offset) => target[start + offset] === line))
  if (starts.length !== 1) throw new Error(`expected one match, got ${starts.length} for:\n${hunk}`)
  return target.toSpliced(starts[0]!, before.length, ...after).join('\n')
}

export const fencesOf = (page: string): Tokens.Code[] =>
  marked.lexer(readFileSync(new URL(page, ROOT), 'utf8')).filter((token): token is Tokens.Code => token.type === 'code')

function modelOf(page: string, fences: readonly Tokens.Code[]): TourModel {
  const languages = fences.map(({ lang }) => lang).join(', ')
  if (!/^ts( playground)?, text, (diff, )+text$/.test(languages))
    throw new Error(`${page}: expected a model, its counterexample, diffs and a proof, got ${languages}`)
  const texts = fences.map(({ text }) => text)
  const source = `${texts[0]}\n`
  const file = /^\/\/ (\S+\.ts)\n/.exec(source)?.[1]
  if (file === undefined) throw new Error(`${page}: expected a file name in the first line of the model`)
  const fixed = texts.slice(2, -1).reduce(applyHunk, source)
  return { page, file, source, fixed, counterexample: texts[1]!, proof: texts.at(-1)! }
}

/** Returns the first model of each page, in alphabetical order. */
export const tourModels = (): TourModel[] => modelsOfPages().map(([first]) => first!)

/** Returns the further models of the pages, which have no figure. */
export const furtherModels = (): TourModel[] => modelsOfPages().flatMap((models) => models.slice(1))

function modelsOf(page: string): TourModel[] {
  const fences = fencesOf(page)
  const starts = [...fences.keys()].filter((i) => /^ts\b/.test(fences[i]!.lang ?? ''))
  return starts.map((start, i) => modelOf(page, fences.slice(start, starts[i + 1])))
}

function modelsOfPages(): TourModel[][] {
  return readdirSync(new URL(TOUR, ROOT))
    .filter((name) => name.endsWith('.md'))
    .sort()
    .map((name) => modelsOf(`${TOUR}${name}`))
}
