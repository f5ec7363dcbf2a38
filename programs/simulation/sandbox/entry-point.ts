/** What a bundle needs to run as a process. */
import { moduleStartsOf } from './module-paths.js'

const MAIN_TEST = /\brequire\.main(?= [!=]==? (module\d*)\b)|(?<=\b(module\d*) [!=]==? )require\.main\b/g

/** Makes `require.main === module` hold in the entry file, which often guards the call of `listen`. No line moves. */
export function withMainModule(code: string, files: readonly string[], entry: string): string {
  const lines = code.split('\n')
  const starts = moduleStartsOf(code, files)
  for (const [i, [start, file]] of starts.entries())
    for (let line = start; file === entry && line < (starts[i + 1]?.[0] ?? lines.length); line++)
      lines[line] = lines[line]!.replace(MAIN_TEST, (_, after, before) => after ?? before)
  return lines.join('\n')
}

/**
 * Replacements for the packages that only carry logs to another thread. `thread-stream` is behind the transports of pino,
 * and its replacement writes to standard output.
 */
export const LOG_ALIASES: Readonly<Record<string, string>> = {
  'thread-stream': `data:text/javascript,module.exports = class ThreadStream extends require('events') {
    ready = true; closed = false; writable = true; worker = { postMessage() {} };
    write(text) { return process.stdout.write(text) }
    flush(done) { if (done) process.nextTick(done) }
    end() { this.closed = true; process.nextTick(() => this.emit('close')) }
    flushSync() {} ref() {} unref() {}
  }`.replace(/\s+/g, ' '),
}
