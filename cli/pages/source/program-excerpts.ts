/** Collects the source around the lines that the steps of a simulated program name. Its handlers are only adapters. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { maskSource } from '../../../kernel/base/secrets/index.js'
import type { Run } from '../../../kernel/index.js'
import { recordSteps } from '../../../traces/index.js'
import type { MissingSource, ReportSources, SourceFunction } from '../../../traces/report/index.js'

const CONTEXT_LINES = 8
/** Longer lines are cut, since a generated file may be a single line. */
const LINE_LENGTH_MAX = 400
const SITE = /^(?:timer set )?at (.+?:\d+)(?::|$)/

/** `folder` is that of the program's entry file. */
export function programExcerptsOf(run: Run, folder: string): ReportSources {
  const sitesByStep = recordSteps(run).map(({ details = [] }) => [
    ...new Set(details.flatMap((text) => SITE.exec(text)?.[1] ?? [])),
  ])
  const sites = [...new Set(sitesByStep.flat())]
  return {
    isProgram: true,
    functions: sites.map((site) => excerptAt(site, folder)),
    base: '',
    targets: {},
    values: {},
    steps: [...sitesByStep.keys()],
    calls: sitesByStep.map((own) => own.map((site) => sites.indexOf(site))),
  }
}

function excerptAt(site: string, folder: string): SourceFunction | MissingSource {
  const colon = site.lastIndexOf(':')
  const [file, line] = [site.slice(0, colon), Number(site.slice(colon + 1))]
  const from = Math.max(1, line - CONTEXT_LINES)
  try {
    const lines = maskSource(readFileSync(resolve(folder, file), 'utf8'))
      .trimEnd()
      .split(/\r\n?|\n/)
    const shown = lines.slice(from - 1, line + CONTEXT_LINES).map((text) => text.slice(0, LINE_LENGTH_MAX))
    return { file, line, last: line, from, text: shown.join('\n') }
  } catch {
    return { lacking: `${file} cannot be read` }
  }
}
