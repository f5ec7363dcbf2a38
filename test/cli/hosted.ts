/** The command line in a process that answers others too, in the order in which they are asked: see host.mjs. */
import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { V8_FLAGS } from '../v8-flags.js'
import type { Ended } from './run.js'

const HOST = fileURLToPath(new URL('./host.mjs', import.meta.url))

/**
 * Pages have a host of their own. To learn which functions of a model run, each has V8 walk the whole heap and discard all
 * optimised code: that is slow where other commands have filled the heap, and slows these down in turn.
 */
const hosts: Record<'pages' | 'others', ChildProcess | undefined> = { pages: undefined, others: undefined }
let last: Promise<unknown> = Promise.resolve()

/** What `faultline` answers in this folder. A host that does not answer in this time is killed, and that is an error. */
export function hosted(main: string, args: readonly string[], cwd: string, hangMs: number): Promise<Ended> {
  const answered = last.then(() => ask(main, { args, cwd }, hangMs))
  last = answered.catch(() => {})
  return answered
}

function ask(main: string, request: { readonly args: readonly string[]; readonly cwd: string }, hangMs: number) {
  const kind = request.args.some((arg) => arg === '--html' || arg === '--report') ? 'pages' : 'others'
  hosts[kind] ??= started(main)
  const asked = hosts[kind]
  return new Promise<Ended>((settle, reject) => {
    const hang = setTimeout(() => asked.kill('SIGKILL'), hangMs)
    const done = () => {
      clearTimeout(hang)
      asked.removeAllListeners()
      // Nobody is waited for between questions: the host ends when these tests do.
      asked.channel?.unref()
    }
    asked.channel?.ref()
    asked.once('message', (ended: Ended) => {
      done()
      settle(ended)
    })
    asked.once('exit', (code, signal) => {
      done()
      hosts[kind] = undefined
      reject(new Error(`faultline ${request.args.join(' ')}: the process ended without an answer, ${signal ?? code}`))
    })
    asked.send(request)
  })
}

function started(main: string): ChildProcess {
  const { NO_COLOR: _, FORCE_COLOR: __, ...env } = process.env
  const child = fork(HOST, [main], { env, execArgv: [...V8_FLAGS], stdio: ['ignore', 'pipe', 'inherit', 'ipc'] })
  child.unref()
  return child
}
