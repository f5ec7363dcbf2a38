/** The worker. It runs one command on one model, and then serves the steppers of its counterexamples. */
import './globals.js'
import { setProcessIo } from '../../../cli/io.js'
import { printError } from '../../../cli/print.js'
import { reportError } from '../../../cli/report-error.js'
import { setHost } from '../../../runner/host/index.js'
import { setProcessEnvironment } from '../../../runner/platform/index.js'
import { summaryHeadline } from '../../../runner/summary/index.js'
import { WorkerLost } from '../../../runner/workers/index.js'
import type { FromWorker, RunRequest, ToWorker } from '../messages.js'
import { browserHost, sources } from './browser-host.js'
import { type CommandRun, runCommand } from './commands.js'
import { type PreparedCounterexample, prepareCounterexamples, serveStepper } from './counterexamples.js'
import { probePositions } from './guard-probe.js'

const UNGUARDED =
  'Unknown. No violation was found, but this browser does not show where a model reads a field, so a misspelt one ' +
  'would go unnoticed. Use a current Chromium or Firefox, or the command line.'
const OUT_OF_MEMORY = 'Unknown. The browser ran out of memory.'

/** V8 throws a `RangeError` if one allocation fails, and Firefox throws a string. */
const isOutOfMemory = (error: unknown): boolean =>
  error === 'out of memory' ||
  error instanceof WorkerLost ||
  (error instanceof RangeError && /maximum size exceeded|allocation failed/i.test(error.message))

let port: MessagePort
const send = (message: FromWorker): void => port.postMessage(message)
const prepared: PreparedCounterexample[] = []

async function report(run: CommandRun, isGuarded: boolean): Promise<void> {
  const { status } = run.summary
  if (status === 'passed' && !isGuarded) {
    send({ type: 'output', kind: 'report', text: `? ${UNGUARDED}\n` })
    return send({ type: 'result', status: 'undecided', headline: UNGUARDED })
  }
  send({ type: 'output', kind: 'report', text: run.text })
  for await (const each of prepareCounterexamples(run)) {
    prepared.push(each)
    send({ type: 'counterexample', counterexample: each.counterexample })
  }
  send({ type: 'result', status, headline: summaryHeadline(run.summary).title })
}

async function run(request: RunRequest): Promise<void> {
  const stderr = { write: (text: string) => send({ type: 'output', kind: 'error', text }) }
  setProcessIo({ stdout: stderr, stderr, env: {}, argv: [] })
  setProcessEnvironment({
    startedAt: performance.now(),
    inProcess: true,
    onWarning: (message) => printError(`warning: ${message}`),
    onVerbose: () => {},
  })
  sources.set(`/${request.file}`, request.source)
  try {
    const isGuarded = (await probePositions()) !== 'missing'
    await report(await runCommand(request, send), isGuarded)
  } catch (error) {
    if (isOutOfMemory(error)) return send({ type: 'result', status: 'undecided', headline: OUT_OF_MEMORY })
    await reportError(error)
    send({ type: 'result', status: 'error', headline: 'Stopped by an error.' })
  }
}

setHost(browserHost)
// Only an uncaught error reaches the page.
addEventListener('unhandledrejection', ({ reason }) => {
  throw reason
})
addEventListener(
  'message',
  ({ ports }) => {
    port = ports[0]!
    port.onmessage = ({ data, ports: [viewer] }: MessageEvent<ToWorker>) =>
      data.type === 'run' ? run(data) : serveStepper(prepared[data.index]!.stepper(), viewer!)
    send({ type: 'ready' })
  },
  { once: true },
)
