/** Runs a job while recording the code that it reaches, and turns the code of all jobs into the lines that never ran. */
import { createHash } from 'node:crypto'
import { basename } from 'node:path'
import {
  type CodeRecorder,
  codeRecorderOf,
  type Probes,
  type UnreachedLines,
  unreachedLines,
} from '../../../explore/analyses/causes/index.js'
import type { AnyProtocol } from '../../../kernel/index.js'
import { isEditedCopy, shippedSourceOf } from '../../loading/copies.js'
import type { ProtocolReference } from '../../loading/find-protocol.js'
import { instrumentedModel, loadReference, terminalNamer } from '../../loading/instrumented-model.js'
import { logVerbose } from '../../platform/verbose.js'
import type { JobAnswer } from '../../workers/executor.js'
import type { ReachedSites } from './reached-sites.js'

const recorders = new WeakMap<AnyProtocol, { readonly code: CodeRecorder; readonly files: readonly FileSites[] }>()

/** The sites of a file have the ids from `first` on. Its digest is the same in every model that imports it. */
interface FileSites {
  readonly digest: string
  readonly first: number
  readonly count: number
}

function filesOf({ sources, sites }: Probes): FileSites[] {
  return sources.map((source) => ({
    digest: createHash('sha256')
      .update(`${basename(source.file)} ${source.text}`)
      .digest('hex')
      .slice(0, 16),
    first: sites.findIndex((site) => site.source === source),
    count: sites.filter((site) => site.source === source).length,
  }))
}

/** Adds `reached` to the answer, if the model can be instrumented. */
export async function withReachedSites(
  reference: ProtocolReference,
  run: () => Promise<JobAnswer>,
): Promise<JobAnswer> {
  const copy = await instrumentedModel(await loadReference(reference), 'branches')
  if (copy === undefined) return run()
  const { protocol, probes, loaded } = copy
  const recorder = recorders.get(protocol) ?? { code: codeRecorderOf(protocol, probes, loaded), files: filesOf(probes) }
  recorders.set(protocol, recorder)
  let sites: number[] | null
  let answer: JobAnswer
  recorder.code.start()
  try {
    answer = await run()
  } finally {
    sites = recorder.code.stop()
  }
  if (sites === null)
    logVerbose(
      () =>
        'lines are not measured: a second copy of the model behaves differently, as it does if it compares objects by identity',
    )
  if (sites === null || answer === null) return answer
  const ids = sites
  const reached = recorder.files.map(({ digest, first, count }) => [
    digest,
    ids.flatMap((id) => (id >= first && id < first + count ? [id - first] : [])),
  ])
  return { ...(answer as object), reached: Object.fromEntries(reached) }
}

/** `reached` may cover other models too. Returns nothing if a file has changed since. */
export async function findUnreached(reference: ProtocolReference, reached: ReachedSites): Promise<UnreachedLines[]> {
  const model = await loadReference(reference)
  const copy = await instrumentedModel(model, 'branches')
  const files = copy === undefined ? [] : filesOf(copy.probes)
  if (copy === undefined || files.some(({ digest }) => !Object.hasOwn(reached, digest))) return []
  const ids = files.flatMap(({ digest, first }) => reached[digest]!.map((index) => first + index))
  const nameOf = terminalNamer(model)
  const lines = unreachedLines(copy.probes, new Set(ids), copy.loaded, nameOf)
  if (!isEditedCopy(model.suite)) return lines
  const edited = new Map(copy.probes.sources.map(({ file, text = '' }) => [nameOf(file), editedLinesOf(file, text)]))
  const isEdited = ({ file, first, last }: UnreachedLines): boolean =>
    edited.get(file)?.some((line) => line >= first && line <= last) === true
  return lines.map((each) => (isEdited(each) ? { ...each, isEdited: true } : each))
}

/** The numbers of the lines that the shipped file lacks. */
function editedLinesOf(file: string, text: string): number[] {
  const linesOf = (source: string): string[] => source.split('\n').map((line) => line.trim())
  const shipped = new Set(linesOf(shippedSourceOf(file)?.text ?? ''))
  return linesOf(text).flatMap((line, i) => (shipped.has(line) ? [] : i + 1))
}
