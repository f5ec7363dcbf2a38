/** The adapter for executables. */

import { createHash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { optionNames } from '../../../kernel/guards/index.js'
import { type Json, ModelError } from '../../../kernel/index.js'
import { describeValue } from '../../../kernel/value/index.js'
import { fileCalling } from '../../../properties/internal.js'
import { checkCallOptions } from '../../shared/index.js'
import type { AdapterMessage } from '../wire.js'
import { adapterOf, type ImplementationAdapter } from './adapter.js'
import type { Command } from './adapter-process.js'
import { ProcessConnection } from './process-connection.js'

export interface JsonLinesOptions {
  /** The working directory of the process. Default: the folder of the file that calls `jsonLines`. */
  readonly cwd?: string | URL
  /** Variables to add to the environment. */
  readonly env?: Readonly<Record<string, string>>
  /** The time limit for one reply, which includes the start of the process for the first. Default: 10,000. */
  readonly timeoutMs?: number
}

const OPTIONS = optionNames<JsonLinesOptions>({ cwd: 0, env: 0, timeoutMs: 0 })
const TIMEOUT_DEFAULT_MS = 10_000

/**
 * Runs an executable that reads one event per line from standard input, and writes one reply per line to standard output.
 * No shell is involved. Each thread starts its own processes when it needs them, and they end with it.
 *
 *     jsonLines<{ role: string }>('python3', ['adapter.py'])
 */
export function jsonLines<State = Json, Message extends { readonly type: string } = AdapterMessage>(
  executable: string | URL,
  args: readonly (string | URL)[] = [],
  options: JsonLinesOptions = {},
): ImplementationAdapter<State, Message> {
  checkCallOptions(jsonLines, 'jsonLines', options, OPTIONS)
  if (!Array.isArray(args))
    throw new ModelError('jsonLines', `expected a list of arguments after the executable, got ${describeValue(args)}`)
  const { cwd = '.', env = {}, timeoutMs = TIMEOUT_DEFAULT_MS } = options
  if (!(timeoutMs > 0)) throw new ModelError('jsonLines', `expected timeoutMs to be above 0, got ${timeoutMs}`)
  const caller = fileCalling(jsonLines)
  const folder = resolve(caller === null ? '.' : dirname(pathOf(caller)), pathOf(cwd))
  const command: Command = { file: pathOf(executable), args: args.map(pathOf), cwd: folder, env }
  const words = [command.file, ...command.args].map((word) => (isAbsolute(word) ? basename(word) : word))
  return adapterOf('jsonLines', {
    name: `the adapter '${words.join(' ')}'`,
    digest: digestOfCommand(command),
    connect() {
      expectRunnable(command)
      return new ProcessConnection(command, timeoutMs)
    },
  })
}

function pathOf(word: string | URL): string {
  const text = word instanceof URL ? word.href : word
  if (typeof text !== 'string' || text === '')
    throw new ModelError('jsonLines', `expected a word of a command or a file URL, got ${describeValue(word)}`)
  return text.startsWith('file:') ? fileURLToPath(text) : text
}

function expectRunnable({ cwd }: Command): void {
  const runtime = ['Bun', 'Deno'].find((each) => each.toLowerCase() in process.versions)
  if (runtime !== undefined) throw new Error(`jsonLines needs Node, but this is ${runtime}`)
  if (process.platform === 'win32') throw new Error('jsonLines does not work on Windows; use WSL')
  if (!statSync(cwd, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`the folder ${cwd} (cwd) does not exist`)
}

/** Covers the words of the command that name files. */
function digestOfCommand({ file, args, cwd }: Command): string {
  const hash = createHash('sha1')
  for (const word of [file, ...args])
    try {
      const path = resolve(cwd, word)
      hash.update(statSync(path).isFile() ? readFileSync(path) : word)
    } catch {
      hash.update(word)
    }
  return hash.digest('base64url')
}
