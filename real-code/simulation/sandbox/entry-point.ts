/** What a bundle needs to run as a process. */
import { moduleStartsOf } from './module-paths.js'

const MAIN_TEST = /\brequire\.main(?= [!=]==? (module\d*)\b)|(?<=\b(module\d*) [!=]==? )require\.main\b/g

/** Makes `require.main === module` hold in the entry file, which often guards the call of `listen`. Preserves line numbers. */
export function withMainModule(code: string, files: readonly string[], entry: string): string {
  const lines = code.split('\n')
  const starts = moduleStartsOf(code, files)
  for (const [i, [start, file]] of starts.entries())
    for (let line = start; file === entry && line < (starts[i + 1]?.[0] ?? lines.length); line++)
      lines[line] = lines[line]!.replace(MAIN_TEST, (_, after, before) => after ?? before)
  return lines.join('\n')
}

const WITHOUT_HTTP2 = `data:text/javascript,const refuse = function () { require('http2').connect() };
  module.exports = { auto: refuse, request: refuse, get: refuse, createServer: refuse, createAgent: refuse, Agent: refuse }`.replace(
  /\s+/g,
  ' ',
)

/**
 * Replacements for packages that could not even load. `thread-stream` carries the logs of pino to another thread, and its
 * replacement writes to standard output. The others add HTTP/2 to got and restify, and are refused when they are used.
 */
export const BUILT_IN_ALIASES: Readonly<Record<string, string>> = {
  'http2-wrapper': WITHOUT_HTTP2,
  spdy: WITHOUT_HTTP2,
  'thread-stream': `data:text/javascript,module.exports = class ThreadStream extends require('events') {
    ready = true; closed = false; writable = true; worker = { postMessage() {} };
    write(text) { return process.stdout.write(text) }
    flush(done) { if (done) process.nextTick(done) }
    end() { this.closed = true; process.nextTick(() => this.emit('close')) }
    flushSync() {} ref() {} unref() {}
  }`.replace(/\s+/g, ' '),
}
