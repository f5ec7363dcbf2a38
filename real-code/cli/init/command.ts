/** `faultline init --service`: adds the check of a web service to an existing project. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { writeProjectFiles } from '../../../cli/init/write-folder.js'
import { print, printJson } from '../../../cli/print.js'
import { styleOf } from '../../../cli/text/style.js'
import type { OutputFlags } from '../../../runner/options/index.js'
import { expectWritableFolder, shellCommand, UsageError } from '../../../runner/platform/index.js'
import { SERVICE_CHECK_FILE, serviceCheck } from './service-check.js'

export function initServiceCommand(folder: string, entry: string, flags: OutputFlags): number {
  const [path, { text, suggestsCommand }] = [join(folder, SERVICE_CHECK_FILE), serviceCheck(folder, entry)]
  if (existsSync(path)) throw new UsageError(`${path} exists: edit it, or rename it first (nothing was written)`)
  expectWritableFolder(folder)
  writeProjectFiles(folder, new Map([[SERVICE_CHECK_FILE, text]]))
  const done = `${styleOf(flags).mark('valid')} ${path}\n`
  const schema = suggestsCommand
    ? '\nIts migration command is commented out, because it could change your own database. Read the note above it.'
    : ''
  const next = `${schema}\nPut two requests that change the same data in its workload, and review its env. Then:\n  ${shellCommand(['npx', 'faultline', 'check', path])}\n`
  if (flags.json) printJson({ folder, files: [SERVICE_CHECK_FILE] }, flags)
  else print(flags.quiet ? done : done + next, flags)
  return 0
}
