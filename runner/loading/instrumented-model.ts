/** Loads the instrumented copy of a model. Whoever uses it must cope with its absence. */

import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type FileNamer, type ProbeDetail, Probes } from '../../explore/analyses/causes/index.js'
import { onReload } from '../../kernel/base/index.js'
import { type AnyProtocol, isShipped, markShipped, protocolName } from '../../kernel/index.js'
import type { AnyMachine } from '../../kernel/machine/index.js'
import { ofMachine, suiteOf } from '../../properties/internal.js'
import type { Suite } from '../../properties/kinds/index.js'
import { currentHost } from '../host/index.js'
import { currentEnvironment } from '../platform/environment.js'
import { relativeTo } from '../platform/file-names.js'
import { PACKAGE } from '../platform/package-paths.js'
import { logVerbose } from '../platform/verbose.js'
import { findExportedSuites } from './exported-suites.js'
import { type ProtocolReference, protocolIn } from './find-protocol.js'
import { suitesOf } from './targets.js'

export interface LoadedModel {
  /** Absolute path; null for a built-in protocol. */
  readonly file: string | null
  /** The suite's name in the catalogue, or its export name in the file. */
  readonly key: string
  readonly suite: Suite
  readonly protocol: AnyProtocol
}

export interface InstrumentedModel extends Pick<LoadedModel, 'suite' | 'protocol'> {
  readonly probes: Probes
  /** The ids of the sites that ran while the files were evaluated. */
  readonly loaded: ReadonlySet<number>
}

interface Copy extends Pick<InstrumentedModel, 'probes' | 'loaded'> {
  readonly exported: Record<string, unknown>
}

/** By detail and file. A thread evaluates each only once, like the original. */
const copies = new Map<string, Promise<Copy | undefined>>()
onReload(() => copies.clear())

/** Whether the steps of a model are calls of handlers or actions in a file. Those of real code are not. */
export function hasHandlerSource({ file, protocol }: Pick<LoadedModel, 'file' | 'protocol'>): boolean {
  const isInMemory = file !== null && currentEnvironment().inMemory?.file === file
  return !isInMemory && protocol.definition.runtime === undefined
}

export async function instrumentedModel(
  model: LoadedModel,
  detail: ProbeDetail,
): Promise<InstrumentedModel | undefined> {
  if (!hasHandlerSource(model)) return undefined
  const { name, variant } = model.protocol
  const isSame = (other: AnyProtocol | undefined): boolean =>
    other?.name === name && other.variant === variant && other.definition?.roles !== undefined
  for (const file of model.file === null ? shippedEntries(name) : [model.file]) {
    const copy = await loadCopy(file, detail)
    if (copy === undefined) continue
    const { suites, values } = findExportedSuites(copy.exported)
    // A suite that was passed as an object has no export name, and its file may export only the protocol.
    const exported =
      suites.get(model.key) ?? [...suites.values()].find(({ protocol }) => protocolName(protocol) === model.key)
    const suite = (model.file === null ? undefined : exported) ?? shippedCopy(model.suite, values, isSame)
    const protocol = suite && [suite.protocol, ...suite.variants.map((bug) => bug.protocol)].find(isSame)
    if (suite === undefined || protocol === undefined) continue
    // The instrumented code must be trusted exactly as far as the original.
    if (isShipped(model.protocol)) markShipped(protocol)
    return { suite, protocol, probes: copy.probes, loaded: copy.loaded }
  }
  logVerbose(() => `no instrumented file exports ${protocolName(model.protocol)}`)
  return undefined
}

/** The properties of a built-in model are not copied: they read states only by the names of their fields or variables. */
function shippedCopy(
  suite: Suite,
  values: ReadonlySet<object>,
  isSame: (other: AnyProtocol) => boolean,
): Suite | undefined {
  const exported = [...values] as (AnyProtocol & AnyMachine)[]
  if (suite.protocol.definition.machine === undefined) {
    const protocol = exported.find(isSame)
    return protocol && { ...suite, protocol, variants: [] }
  }
  const machine = exported.find(({ name, definition }) => name === suite.protocol.name && definition?.actions)
  return machine && suiteOf({ machine, properties: suite.properties.map(ofMachine), file: null })
}

const loadCopy = (file: string, detail: ProbeDetail): Promise<Copy | undefined> =>
  copies.getOrInsertComputed(`${detail} ${file}`, async () => {
    const [probes, loaded] = [new Probes(detail), new Set<number>()]
    probes.listener = { reach: (_, id) => void loaded.add(id), pass: (_, value) => value }
    try {
      return { probes, loaded, exported: await currentHost().files.importInstrumented(file, probes.instrument) }
    } catch (error) {
      logVerbose(() => `could not instrument ${file}: ${error}`)
      return undefined
    } finally {
      probes.listener = undefined
    }
  })

export async function loadReference(reference: ProtocolReference): Promise<LoadedModel> {
  const { file, suite: key } = reference
  const suites = await suitesOf(file, key)
  return { file, key, suite: suites.get(key)!, protocol: protocolIn(suites, reference) }
}

const packageFolder = (): string => dirname(fileURLToPath(PACKAGE))

/** A folder of `models/` has the name of its protocol, unless it holds several. One of its files then has the name as a string. */
function shippedEntries(protocol: string): string[] {
  const models = join(packageFolder(), 'models')
  const entryOf = (folder: string): string => join(models, folder, 'index.ts')
  const exists = (file: string): boolean => currentHost().files.kindOf(file) === 'file'
  if (exists(entryOf(protocol.split('/')[0]!))) return [entryOf(protocol.split('/')[0]!)]
  if (!exists(join(models, 'index.ts'))) return []
  const declares = (folder: string): boolean =>
    readdirSync(join(models, folder))
      .filter((name) => name.endsWith('.ts'))
      .some((name) => readFileSync(join(models, folder, name), 'utf8').includes(`'${protocol}'`))
  return readdirSync(models)
    .filter((folder) => !folder.includes('.') && exists(entryOf(folder)) && declares(folder))
    .sort()
    .map(entryOf)
}

/** Names files as a terminal can open them: from the working directory, or from the package for a built-in model. */
export const terminalNamer =
  ({ file: modelFile }: Pick<LoadedModel, 'file'>): FileNamer =>
  (file) =>
    relativeTo(modelFile === null ? packageFolder() : '.', file)!

/** Names files as the source of a page does, which must not depend on the working directory. */
export const pageNamer =
  ({ file: modelFile }: Pick<LoadedModel, 'file'>): FileNamer =>
  (file) =>
    modelFile === null ? `faultline/${relativeTo(packageFolder(), file)}` : relativeTo(dirname(modelFile), file)!
