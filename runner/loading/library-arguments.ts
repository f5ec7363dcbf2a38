/** Resolves the suites and traces that library functions take as arguments. */
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { protocolName } from '../../kernel/index.js'
import { withInheritedRepairs } from '../../properties/internal.js'
import type { Suite } from '../../properties/kinds/index.js'
import { formatTrace, parseTraceOfAny, rememberSecretsInTrace, type Trace } from '../../traces/index.js'
import { asPrinted, parseArgument } from '../options/library-call.js'
import { type OptionParser, optionTypes } from '../options/option-types.js'
import { currentEnvironment, type InMemorySuite } from '../platform/environment.js'
import { UsageError } from '../platform/errors.js'
import { readText } from '../platform/files.js'
import { PACKAGE } from '../platform/package-paths.js'
import { asSuite } from './exported-suites.js'
import { rememberSecretsOfModel } from './model-secrets.js'
import { shippedSuite } from './shipped.js'

export const SUITE_PARSER: OptionParser<Suite> = { expected: 'a suite(protocol, [properties])', parse: asSuite }

export const isShippedSuite = async (suite: Suite): Promise<boolean> =>
  (await shippedSuite(suite.protocol.name)) === suite

export async function inMemorySuite(given: Suite, origin: string | null = given.file): Promise<InMemorySuite> {
  // Vitest declares the tests of a suite before the rest of their file has run.
  const suite = withInheritedRepairs(given)
  const path = optionTypes.path.parse(origin)
  // A modified copy of a shipped suite names a chunk of the build, which is not a model file.
  const isInBuild = path?.startsWith(fileURLToPath(new URL('dist/', PACKAGE)))
  if (path === undefined || isInBuild || (await isShippedSuite(suite))) return { suite, file: null }
  const file = resolve(path)
  await rememberSecretsOfModel(file)
  return { suite, file }
}

/** Returns the target as words of the command line, with the suite that they refer to if it is an object. */
export async function resolveTarget(
  caller: string,
  target: unknown,
  { variant, modelFile }: { readonly variant?: string; readonly modelFile?: string },
): Promise<{ readonly words: readonly string[]; readonly inMemory?: InMemorySuite }> {
  const withVariant = (word: string): string => (variant === undefined ? word : `${word}/${variant}`)
  const suite = asSuite(target)
  if (suite === undefined) {
    const parser = { ...optionTypes.words, expected: `${SUITE_PARSER.expected}, a protocol name or a model file` }
    return { words: parseArgument(`the target of ${caller}`, target, parser).map(withVariant) }
  }
  if (modelFile !== undefined) throw new UsageError('expected a suite or modelFile, got both')
  return { words: [withVariant(protocolName(suite.protocol))], inMemory: await inMemorySuite(suite) }
}

/** Lets `replay` and `shrink` find the model of a returned trace even if no file exports it. */
const suitesOfTraces = new WeakMap<object, InMemorySuite>()

export interface WithTraces {
  /**
   * The counterexamples, for `replay`, `shrink` and `drawTrace`. The property is not enumerable, so the serialised result
   * equals the output of `--json`.
   */
  readonly traces: readonly Trace[]
}

/** Adds `traces` as a non-enumerable property, so that the result still equals the output of `--json`. */
export function attachTraces<T extends object>(report: T, traces: readonly Trace[]): T & WithTraces {
  const { inMemory } = currentEnvironment()
  if (inMemory !== undefined) for (const trace of traces) suitesOfTraces.set(trace, inMemory)
  for (const trace of traces) rememberSecretsInTrace(trace)
  return Object.defineProperty(asPrinted(report), 'traces', { value: traces }) as T & WithTraces
}

export interface TraceSource {
  readonly trace: Trace
  /** Names the trace in messages. A relative model file is resolved from its folder. */
  readonly file: string
}

export function readTraceSource(file: string): TraceSource {
  const trace = parseTraceOfAny(readText(file), file)
  rememberSecretsInTrace(trace)
  return { file, trace }
}

/** Reads or validates a trace, and finds the suite object to run it on, if any. */
export async function resolveTrace(
  caller: string,
  given: unknown,
  { suite, modelFile }: { readonly suite?: Suite; readonly modelFile?: string },
): Promise<TraceSource & { readonly isFile: boolean; readonly inMemory: InMemorySuite | undefined }> {
  if (suite !== undefined && modelFile !== undefined) throw new UsageError('expected suite or modelFile, got both')
  const inMemory = suite && (await inMemorySuite(suite))
  const path = optionTypes.path.parse(given)
  if (path !== undefined) return { ...readTraceSource(path), isFile: true, inMemory }
  const object = parseArgument(`the trace of ${caller}`, given, {
    ...optionTypes.object,
    expected: 'a trace or a path',
  })
  // Only traces of machines have a different form in files.
  const text = object.machine === true ? formatTrace(given as Trace) : JSON.stringify(object)
  const file = 'the trace'
  const original = modelFile === undefined ? suitesOfTraces.get(object) : undefined
  return { trace: parseTraceOfAny(text, file), file, isFile: false, inMemory: inMemory ?? original }
}
