/** The worker. It runs one command on one model, and then serves the steppers of its counterexamples. */
import './globals.js'
import { setProcessIo } from '../../../cli/io.js'
import { printError } from '../../../cli/print.js'
import { reportError } from '../../../cli/report-error.js'
import { messageWithLine } from '../../../kernel/guards/index.js'
import { setHost } from '../../../runner/host/index.js'
import { setProcessEnvironment, UsageError } from '../../../runner/platform/index.js'
import { summaryHeadline } from '../../../runner/summary/index.js'
import { WorkerLost } from '../../../runner/workers/index.js'
import type { FromWorker, RunRequest, ToWorker } from '../messages.js'
import { browserHost, sources } from './browser-host.js'
import { type CommandRun, runCommand } from './commands.js'
import { type PreparedCounterexample, prepareCounterexamples, serveStepper } from './counterexamples.js'
import { removeBrowserGlobals } from './globals.js'
import { probePositions } from './guard-probe.js'
import { registerScripts, type ScriptUrls } from './scripts.js'

const UNGUARDED =
  'Unknown. No violation was found, but this browser does not show where a model reads a field, so a misspelt one ' +
  'would go unnoticed. Use a current Chromium or Firefox, or the command line.'
const OUT_OF_MEMORY = 'Unknown. The browser ran out of memory.'

/** V8 throws a `RangeError` if one allocation fails, and Firefox throws a string. */
const isOutOfMemory = (error: unknown): boolean =>
  error === 'out of memory' ||
  error instanceof WorkerLost ||
  (error instanceof RangeError && /maximum size exceeded|allocation failed/i.test(error.message))

/** Browsers count these characters as line breaks, unlike the editor and the compiler. */
const escapeLineSeparators = (source: string): string =>
  source.replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')

let port: MessagePort
const send = (message: FromWorker): void => port.postMessage(message)
const prepared: PreparedCounterexample[] = []

async function report(run: CommandRun, isGuarded: boolean): Promise<void> {
  const { status } = run.summary
  // The browser reports a rejection in a task that the runner's own messages overtake.
  await new Promise((resolve) => setTimeout(resolve))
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

async function fail(error: unknown): Promise<void> {
  if (isOutOfMemory(error)) return send({ type: 'result', status: 'undecided', headline: OUT_OF_MEMORY })
  await reportError(error)
  send({ type: 'result', status: 'error', headline: 'Stopped by an error.' })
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
  sources.set(`/${request.file}`, escapeLineSeparators(request.source))
  try {
    const isGuarded = (await probePositions()) !== 'missing'
    await report(await runCommand(request, send), isGuarded)
  } catch (error) {
    await fail(error)
  }
}

setHost(browserHost)
// As in Node, an error that nothing catches ends the run.
for (const type of ['unhandledrejection', 'error'] as const)
  addEventListener(type, (event) => {
    event.preventDefault()
    const problem = messageWithLine('reason' in event ? event.reason : event.error)
    void fail(new UsageError(`nothing catches an error of the model: ${problem}`))
  })
removeBrowserGlobals()

/** The sandbox calls this with the port to the page. */
export function start(toPage: MessagePort, urls: ScriptUrls): void {
  port = toPage
  const libraries = Promise.withResolvers<string>()
  registerScripts(urls, () => {
    send({ type: 'needs-libraries' })
    return libraries.promise
  })
  port.onmessage = ({ data, ports: [viewer] }: MessageEvent<ToWorker>) => {
    if (data.type === 'run') void run(data)
    else if (data.type === 'libraries') libraries.resolve(data.text)
    else serveStepper(prepared[data.index]!.stepper(), viewer!)
  }
  send({ type: 'ready' })
}
