/** Makes edited copies of shipped protocols, and runs the commands on them. */
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { filesIn, folder, quickly } from '../cli/run.js'
import { flowed } from '../traces/flowed.js'
import type { Edit } from './families.js'

/** Matches string literals, so that those with spaces can be left as they are. */
const STRING = /('[^'\n]*'|"[^"\n]*")/

/** A rename in code leaves the names of properties and the reasons of expectations alone. */
export const inCode =
  ([from, to]: Edit) =>
  (source: string): string => {
    const sentences: string[] = []
    const hidden = source.replace(new RegExp(STRING, 'g'), (text) =>
      text.includes(' ') ? `§${sentences.push(text) - 1}§` : text,
    )
    return hidden.replaceAll(from, to).replaceAll(/§(\d+)§/g, (_, index) => sentences[Number(index)]!)
  }

type Change = Edit | ((source: string) => string)

/** Applies each change to all sources of a new copy, and fails if one of them has no effect. */
export async function editedCopy(family: string, ...changes: readonly Change[]) {
  const cwd = folder()
  await quickly(`init . --from ${family}`, { cwd })
  let sources = Object.entries(filesIn(cwd)).filter(([path]) => path.endsWith('.ts'))
  for (const change of changes) {
    const apply = typeof change === 'function' ? change : (source: string) => source.replaceAll(...change)
    const edited = sources.map(([path, source]): [string, string] => [path, apply(source)])
    expect(edited, `the change ${change}`).not.toEqual(sources)
    sources = edited
  }
  for (const [path, source] of sources) writeFileSync(join(cwd, path), source)
  symlinkSync(fileURLToPath(new URL('../../node_modules', import.meta.url)), join(cwd, 'node_modules'))
  const run = (command: string, flags: readonly string[]) =>
    quickly([command, `${family}.check.ts`, '--workers', '1', '--no-database', ...flags], { cwd })
  return {
    cwd,
    async check(...flags: string[]) {
      const { code, stdout, stderr } = await run('check', ['--expected', '--quick', ...flags])
      return { code, report: flowed(stdout + stderr) }
    },
    /** An expected violation exits with 1 too, so the result is whether the verdicts are as expected. */
    async exhaust(...flags: string[]): Promise<boolean | null> {
      const { stdout, stderr } = await run('exhaust', ['--json', ...flags])
      expect(stdout, stderr).not.toBe('')
      return JSON.parse(stdout).asExpected
    },
  }
}
