/** `faultline explore`: serves a local page for stepping through a protocol, until Ctrl-C. */
import { randomBytes } from 'node:crypto'
import { join, relative } from 'node:path'
import { holdsSecret } from '../../kernel/base/secrets/index.js'
import { protocolName } from '../../kernel/index.js'
import { DEFAULT_TRACE_FOLDER } from '../../runner/check/counterexamples/index.js'
import type { FlagsOf, OutputFlags } from '../../runner/options/index.js'
import {
  createText,
  EXIT,
  firstUnusedName,
  relativeTo,
  traceName,
  UsageError,
  warnAboutSecretIn,
} from '../../runner/platform/index.js'
import { parseTraceOfAny, rememberSecretsInTrace } from '../../traces/index.js'
import type { StepperResult } from '../../traces/report/index.js'
import { ModelCallError, ModelHost } from '../explorer/host.js'
import { METHODS } from '../explorer/messages.js'
import { serve } from '../explorer/server.js'
import { type ExplorerStart, resolveExplorerStart } from '../explorer/start.js'
import type { EXPLORE_OPTIONS } from '../options.js'
import { livePage } from '../pages/html.js'
import { print, printJson } from '../print.js'

export interface ExploreFlags extends FlagsOf<typeof EXPLORE_OPTIONS> {}

const TIME_LIMIT_MS = 30_000
const TOKEN_BYTES = 24

export async function exploreCommand(word: string, flags: ExploreFlags & OutputFlags): Promise<number> {
  const folder = flags.out ?? DEFAULT_TRACE_FOLDER
  const subject = await resolveExplorerStart(word, flags)
  const host = createModelHost(subject, folder, flags.timeLimit ?? TIME_LIMIT_MS)
  const ended = terminationSignal()
  try {
    const initial = (await probeModel(host, subject)) as StepperResult
    const report = { ...(subject.report ?? initial.report), ...(subject.sources && { sources: subject.sources }) }
    const answers = Object.fromEntries(
      METHODS.map((name) => [name, (given: readonly unknown[]) => host.ask(name, given)]),
    )
    const token = randomBytes(TOKEN_BYTES).toString('base64url')
    const { server, port } = await serve(
      { page: (known) => livePage(report, known), answers: { ...answers, save: saveHandler(host, folder) } },
      token,
      flags.port,
    )
    printAddress(subject, `http://127.0.0.1:${port}/?token=${token}`, flags)
    await ended.promise
    server.closeAllConnections()
    await new Promise((settle) => server.close(settle))
    return EXIT.valid
  } finally {
    ended.release()
    await host.close()
  }
}

function createModelHost({ reference, setting, path }: ExplorerStart, folder: string, timeLimitMs: number): ModelHost {
  const modelFile = relativeTo(folder, reference.file)
  return new ModelHost({ reference, setting, path, modelFile }, timeLimitMs)
}

/** Fails the command if the setting does not exist or the model throws before the first step. */
async function probeModel(host: ModelHost, { setting, path }: ExplorerStart): Promise<unknown> {
  try {
    return await host.ask('tell', [setting, path])
  } catch (error) {
    if (error instanceof ModelCallError && error.kind !== 'failed') throw new UsageError(error.message)
    throw error
  }
}

function printAddress({ name }: ExplorerStart, address: string, flags: OutputFlags): void {
  if (flags.json) printJson({ exploring: name, address }, flags)
  else if (flags.quiet) print(`${address}\n`, flags)
  else print(`exploring ${name} at\n  ${address}\nPress Ctrl-C to stop.\n`, flags)
}

/** Returns the handler that saves a path as a trace, under an unused name. */
function saveHandler(host: ModelHost, folder: string) {
  return async (given: readonly unknown[]): Promise<{ readonly file: string }> => {
    const text = (await host.ask('trace', given)) as string
    const trace = parseTraceOfAny(text, 'the path')
    const name = traceName(
      protocolName({ name: trace.protocol, variant: trace.variant }),
      trace.config.name ?? 'unnamed',
      trace.property.name,
    )
    rememberSecretsInTrace(trace)
    const isPrivate = holdsSecret(trace)
    const free = firstUnusedName(name, (candidate) =>
      createText(join(folder, `${candidate}.json`), text, { isPrivate }),
    )
    const file = relative('.', join(folder, `${free}.json`))
    if (isPrivate) warnAboutSecretIn(file)
    return { file }
  }
}

/** Resolves on SIGINT or SIGTERM. */
function terminationSignal() {
  const signals = ['SIGINT', 'SIGTERM'] as const
  let end = () => {}
  const promise = new Promise<void>((settle) => {
    end = settle
  })
  for (const signal of signals) process.on(signal, end)
  const release = () => {
    for (const signal of signals) process.off(signal, end)
  }
  return { promise, release }
}
