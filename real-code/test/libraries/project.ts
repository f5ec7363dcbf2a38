/** Runs the command line in a copy of `packages/`, whose libraries are installed apart from Faultline's own. */

import { cpSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { faultline, folder, LONG } from '../../../test/cli/run.js'
import { flowed } from '../../../test/traces/flowed.js'

const at = (path: string): string => join(import.meta.dirname, path)

export function project({ needsPackages = true, files = {} as Record<string, string> } = {}) {
  const cwd = folder()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  cpSync(at('packages'), cwd, { recursive: true, filter: (path) => basename(path) !== 'node_modules' })
  if (needsPackages) symlinkSync(realpathSync(at('packages/node_modules')), join(cwd, 'node_modules'))
  return async (command: string) => {
    const { code, stdout, stderr } = await faultline(command, { cwd, ...LONG })
    return { code, stdout, text: flowed(stdout + stderr) }
  }
}
