/** Runs a job while recording the code that it reaches, and turns the code of all jobs into the lines that never ran. */
import { createHash } from 'node:crypto'
import {
  type CodeRecorder,
  codeRecorderOf,
  type Probes,
  type UnreachedLines,
  unreachedLines,
} from '../../explore/causes/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import type { ProtocolReference } from '../loading/find-protocol.js'
import type { JobAnswer } from '../workers/executor.js'
import { instrumentedModel, loadReference, terminalNamer } from './instrumented-model.js'
import type { ReachedSites } from './reached-sites.js'

const recorders = new WeakMap<AnyProtocol, { readonly code: CodeRecorder; readonly digest: string }>()

const digestOf = ({ sources }: Probes): string =>
  createHash('sha256')
    .update(JSON.stringify(sources.map(({ text }) => text)))
    .digest('hex')
    .slice(0, 16)

/** Adds `reached` to the answer, if the model can be instrumented. */
export async function withReachedSites(
  reference: ProtocolReference,
  run: () => Promise<JobAnswer>,
): Promise<JobAnswer> {
  const copy = await instrumentedModel(await loadReference(reference), 'branches')
  if (copy === undefined) return run()
  const { protocol, probes } = copy
  const recorder = recorders.get(protocol) ?? { code: codeRecorderOf(protocol, probes), digest: digestOf(probes) }
  recorders.set(protocol, recorder)
  let sites: number[] | null
  let answer: JobAnswer
  recorder.code.start()
  try {
    answer = await run()
  } finally {
    sites = recorder.code.stop()
  }
  if (sites === null || answer === null) return answer
  return { ...(answer as object), reached: { digest: recorder.digest, sites } }
}

export async function findUnreached(reference: ProtocolReference, reached: ReachedSites): Promise<UnreachedLines[]> {
  const model = await loadReference(reference)
  const copy = await instrumentedModel(model, 'branches')
  if (copy === undefined || digestOf(copy.probes) !== reached.digest) return []
  return unreachedLines(copy.probes, new Set(reached.sites), copy.loaded, terminalNamer(model))
}
