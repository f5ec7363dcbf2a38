/** Runs the command line in a copy of `packages/`, whose libraries are installed apart from Faultline's own. */
import { execFileSync } from 'node:child_process'
import { cpSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { faultline, folder, LONG } from '../cli/run.js'

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

export function project({ needsPackages = true, files = {} as Record<string, string> } = {}) {
  const cwd = folder()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  cpSync(at('packages'), cwd, { recursive: true })
  if (needsPackages) {
    const packages = execFileSync(at('../../tools/frameworks.sh'), ['test/libraries/packages'], { encoding: 'utf8' })
    symlinkSync(packages.trim(), join(cwd, 'node_modules'))
  }
  return async (command: string) => {
    const { code, stdout, stderr } = await faultline(command, { cwd, ...LONG })
    return { code, stdout, text: (stdout + stderr).replace(/\s+/g, ' ') }
  }
}
