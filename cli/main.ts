/** The executable: connects `main` to the process. */
import { Console } from 'node:console'
import { fstatSync, writeFileSync } from 'node:fs'
import { ownImage } from '../runner/platform/image/index.js'
import { EXIT, stackOf } from '../runner/platform/index.js'
import { fixRegion } from '../runner/workers/index.js'
import type { CommandIo } from './io.js'
import { printError } from './print.js'
import { main } from './program.js'
import { needsRestart, restart } from './restart.js'

const EXIT_INTERRUPTED = 130
const { stdout, stderr, env } = process

/** The first Ctrl-C stops the run with its results so far; the second exits immediately. */
function onInterrupt(stop: () => boolean): () => void {
  const listener = (): void => {
    if (!stop()) process.exit(EXIT_INTERRUPTED)
  }
  process.on('SIGINT', listener)
  return () => process.off('SIGINT', listener)
}

let uncaughtListener: ((error: unknown) => void) | undefined

/** Until the result is called, SIGTERM and SIGHUP also act as Ctrl-C, so that the command can clean up. */
function onUncaught(listener: (error: unknown) => void): () => void {
  const signals = ['SIGTERM', 'SIGHUP'] as const
  const interrupt = (): void => void process.emit('SIGINT')
  uncaughtListener = listener
  for (const signal of signals) process.on(signal, interrupt)
  return () => {
    for (const signal of signals) process.off(signal, interrupt)
  }
}

function onOutputError(error: NodeJS.ErrnoException): void {
  // A closed pipe does not change the verdict.
  if (error.code === 'EPIPE') return
  printError(`error: cannot write to standard output: ${error.message}`)
  process.exit(EXIT.badInput)
}

/** Node's stream for a file ignores a short write, such as the one that fills a disk. */
function standardOutput(): CommandIo['stdout'] {
  if (!fstatSync(stdout.fd).isFile()) return stdout
  return {
    write(text) {
      try {
        writeFileSync(stdout.fd, text)
      } catch (error) {
        onOutputError(error as NodeJS.ErrnoException)
      }
    },
  }
}

export async function startCommandLine(): Promise<void> {
  if (needsRestart()) await restart()
  fixRegion()
  // Keep a model's logging out of the results.
  globalThis.console = new Console(stderr)
  stdout.on('error', onOutputError)
  stderr.on('error', () => {}) // there is nowhere left to report it
  // Node's own exit code would be 1, which means "invalid".
  process.on('uncaughtException', (error) => {
    if (uncaughtListener !== undefined) return uncaughtListener(error)
    printError(`internal error, please report it: ${stackOf(error)}`)
    process.exit(EXIT.internal)
  })
  const io = { stdout: standardOutput(), stderr, env, onInterrupt, onUncaught, startedAt: 0, ownsProcess: true }
  // An adapter or a model file that calls `process.exit` must not choose the verdict.
  const onEarlyExit = (code: number): void => {
    const isAdapter = uncaughtListener !== undefined
    // `faultline worker` exits with `unknown` when its parent is gone.
    if (code > (isAdapter ? EXIT.unknown : EXIT.invalid)) return
    printError(
      isAdapter
        ? 'error: the adapter ended the process before the history was checked'
        : 'error: a model file, or a file that it imports, ended the process before there was a result',
    )
    process.exitCode = EXIT.badInput
  }
  process.on('exit', onEarlyExit)
  process.exitCode = await main(process.argv.slice(2), io)
  process.off('exit', onEarlyExit)
  ownImage?.noteActivity(`exit ${process.exitCode}`)
  ownImage?.saveCode()
  // An adapter's leftover sockets and timers must not keep the process alive.
  if (uncaughtListener !== undefined) stdout.write('', () => stderr.write('', () => process.exit()))
}
