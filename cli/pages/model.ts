/** Embeds a model in a page, after verifying that the bundled script reproduces the trace. */

import { createContext, Script } from 'node:vm'
import { gzipSync } from 'node:zlib'
import { settingOfTrace } from '../../explore/analyses/stepper/index.js'
import { implementationOf } from '../../kernel/index.js'
import { isAssertionsProperty } from '../../properties/internal.js'
import type { Suite } from '../../properties/kinds/index.js'
import type { ProtocolReference } from '../../runner/loading/index.js'
import { warn } from '../../runner/platform/index.js'
import { maskTrace, type Trace } from '../../traces/index.js'
import type { Stepper, StepperOffer } from '../../traces/report/index.js'
import { bundleModel } from './bundle.js'

export interface PageModel {
  readonly script: string
  readonly dataFiles: readonly string[]
  readonly begin: Pick<StepperOffer, 'setting' | 'path'> & { readonly modelFile: string | null }
}

/** Returns the model for a trace's page, or the reason why it cannot be embedded. */
export async function embedModel(
  trace: Trace,
  suite: Suite,
  reference: Pick<ProtocolReference, 'file' | 'suite'>,
  embedData = false,
): Promise<PageModel | { readonly lacking: string }> {
  if (implementationOf(suite.protocol.definition)) return { lacking: 'an implementation cannot run in a page' }
  if (suite.protocol.definition.runtime !== undefined) return { lacking: 'a simulated program runs only in Node' }
  if (trace.verdict === undefined && isAssertionsProperty(suite, trace.property.name))
    return { lacking: 'a run cannot continue past a failed assertion or an exception' }
  const { script, dataFiles, lacking } = await bundleModel(reference)
  if (script === undefined) return { lacking }
  if (maskTrace(trace) !== trace) return { lacking: 'its run holds what looks like a secret' }
  if (dataFiles.length > 0 && !embedData) return { lacking: withheldData(dataFiles) }
  const begin = {
    setting: settingOfTrace(suite, trace),
    path: trace.steps.map(({ event }) => event),
    modelFile: trace.modelFile,
  }
  const model = { script, dataFiles, begin }
  const problem = await verifyInSandbox(model, trace)
  return problem === undefined ? model : { lacking: problem }
}

/** The pages of a suite share one list, and so one warning. */
const announced = new WeakSet<readonly string[]>()

/** A data file may be private without looking like a secret, and a bundle also has the rows that the model never reads. */
function withheldData(files: readonly string[]): string {
  const reason = `it imports ${files.join(', ')}, which may be private; \`--embed-data\` includes the model with that data`
  if (!announced.has(files)) warn(`the page is written without the model, because ${reason}`)
  announced.add(files)
  return reason
}

/** Number of steps to verify. A missing browser API is expected to show up within these. */
const VERIFIED_STEPS_MAX = 100
const LOAD_TIMEOUT_MS = 10_000

interface Sandbox {
  faultlineModel(begin: PageModel['begin']): Stepper
}

/** The pages of a suite have the same script, and are written one after another. */
let lastLoaded: { readonly script: string; readonly sandbox: Sandbox } | undefined

function loadInSandbox(script: string): Sandbox {
  if (lastLoaded?.script === script) return lastLoaded.sandbox
  const sandbox = createContext({ console: SILENT_CONSOLE, ...BROWSER_GLOBALS })
  new Script(script).runInContext(sandbox, { timeout: LOAD_TIMEOUT_MS })
  lastLoaded = { script, sandbox: sandbox as Sandbox }
  return lastLoaded.sandbox
}

/** Replays the trace in a context with only browser globals. Returns the problem, or `undefined` if there is none. */
async function verifyInSandbox({ script, begin }: PageModel, trace: Trace): Promise<string | undefined> {
  try {
    const stepper = loadInSandbox(script).faultlineModel(begin)
    const path = begin.path.slice(0, VERIFIED_STEPS_MAX)
    const replayed = await stepper.tell(begin.setting, path)
    const different = path.findIndex(
      (_, i) => JSON.stringify(replayed.report.steps[i]?.changes ?? []) !== JSON.stringify(trace.steps[i]!.changes),
    )
    if (replayed.skipped.length === 0 && different < 0) return undefined
    return `in a browser it would not take step ${Math.min(different < 0 ? path.length : different, ...replayed.skipped) + 1} as the trace does`
  } catch (error) {
    // Errors from another context fail `instanceof` checks.
    return `it does not run without Node: ${(error as Error).message}`
  }
}

const BROWSER_GLOBALS = {
  structuredClone,
  queueMicrotask,
  setTimeout,
  clearTimeout,
  TextEncoder,
  TextDecoder,
  URL,
  URLSearchParams,
  AbortController,
  performance,
  crypto,
  atob,
  btoa,
}
const SILENT_CONSOLE = { log() {}, info() {}, warn() {}, error() {}, debug() {} }

/** Compresses text for embedding: gzip, then base64. The result is about a third of the size. */
export const gzipBase64 = (text: string): string => gzipSync(text, { level: 9 }).toString('base64')
