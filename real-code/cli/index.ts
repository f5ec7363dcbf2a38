/** What real code adds to the command line. The implementations load on demand. */
import { defineCommand, EXIT_BY_VERDICT } from '../../cli/define-command.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { CONFORM_OPTIONS } from '../logs/index.js'

export const CONFORM_COMMAND = defineCommand({
  usage: 'conform <mapping> <log...>',
  summary: "check that a system's log is a run of its model",
  see: 'real-code/logs.md',
  options: CONFORM_OPTIONS,
  examples: { 'mapping.ts node1.jsonl node2.jsonl': 'one file for each node' },
  notes: [
    'A mapping is a file that exports a logFormat, or file.ts/name. A log is JSON Lines, plain or compressed with gzip.',
    EXIT_BY_VERDICT,
  ],
  run: async (words, flags) => (await import('./conform.js')).conformCommand(words, flags),
})

/** Implements `init --service`. */
export const addServiceCheck = async (folder: string, entry: string, flags: OutputFlags): Promise<number> =>
  (await import('./init/command.js')).initServiceCommand(folder, entry, flags)
