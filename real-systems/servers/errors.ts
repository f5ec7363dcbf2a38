/** Failures of a local cluster. They come from the machine or the settings, so they are reported without a stack. */
import { UsageError } from '../../runner/platform/index.js'

const LOG_TAIL_LINES = 12

export class ClusterError extends UsageError {
  /** @param summary the message without the server's log */
  constructor(
    message: string,
    readonly summary = message,
  ) {
    super(message)
  }
}

export class BusyPortError extends ClusterError {}

export function withLogTail(message: string, log: string): string {
  // After an invalid flag, etcd prints a usage text that would push the cause out of the tail.
  const lines = log
    .replace(/\nUsage:\n.*/s, '')
    .split('\n')
    .filter((line) => line.trim() !== '')
  if (lines.length === 0) return `${message}, and logged nothing`
  const tail = lines.slice(-LOG_TAIL_LINES).map((line) => `  ${line}`)
  const isDenied = process.getuid?.() === 0 && /EACCES|permission denied/i.test(log)
  const hint = isDenied
    ? ['Under root, servers run as the user nobody, who needs access to the programs and to TMPDIR.']
    : []
  return [`${message}. Its log ends with:`, ...tail, ...hint].join('\n')
}
