/** Makes edited copies of shipped protocols, and runs the commands on them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { createLinkedProject, vitest } from '../cli/docs-project.js'
import { filesIn, folder, quickly } from '../cli/run.js'
import { flowed } from '../traces/flowed.js'
import type { Edit } from './families.js'

const STRING_LITERAL = /'[^'\n]*'|"[^"\n]*"/g

/** A rename in code leaves the names of properties and the reasons of expectations alone. */
export const inCode =
  ([from, to]: Edit) =>
  (source: string): string => {
    const sentences: string[] = []
    const hidden = source.replaceAll(STRING_LITERAL, (text) =>
      text.includes(' ') ? `§${sentences.push(text) - 1}§` : text,
    )
    return hidden.replaceAll(from, to).replaceAll(/§(\d+)§/g, (_, index) => sentences[Number(index)]!)
  }

export type Change = Edit | ((source: string) => string)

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
  createLinkedProject(cwd)
  const file = `${family}.check.ts`
  const run = (...args: string[]) => quickly([...args, '--workers', '1', '--no-database'], { cwd })
  const check = async (target: string, flags: readonly string[]) => {
    const { code, stdout, stderr } = await run('check', target, '--expected', '--quick', ...flags)
    return { code, report: flowed(stdout + stderr) }
  }
  return {
    check: (...flags: string[]) => check(file, flags),
    checkPlantedBug: (variant: string) => check(`${file}/${variant}`, []),
    async test(config: string, property: string) {
      const { code, stdout, stderr } = await vitest(cwd, '-t', `${config}: '${property}'`)
      return { code, report: flowed(stdout + stderr) }
    },
    /** An expected violation exits with 1 too, so the result is whether the verdicts are as expected. */
    async exhaust(...flags: string[]): Promise<boolean | null> {
      const { stdout, stderr } = await run('exhaust', file, '--json', ...flags)
      expect(stdout, stderr).not.toBe('')
      return JSON.parse(stdout).asExpected
    },
  }
}
