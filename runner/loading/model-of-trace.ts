/** Finds the model that a trace was recorded on, and replays the trace on it. */

import { dirname, resolve } from 'node:path'
import { recordFailures } from '../../explore/analyses/assertions/index.js'
import { type AnyProtocol, protocolName, type Run, type System } from '../../kernel/index.js'
import { exceptionsPlaceholder, isAssertionsProperty } from '../../properties/internal.js'
import { failureKindNamed } from '../../properties/kinds/failures/index.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import { ReplayMismatch, systemOf, type Trace, traceKind } from '../../traces/index.js'
import { currentHost } from '../host/index.js'
import { currentEnvironment } from '../platform/environment.js'
import { UsageError, unknownName } from '../platform/errors.js'
import { protocolIn } from './find-protocol.js'
import { findViolatedSuite } from './suite-of-trace.js'
import { suitesOf } from './targets.js'

export interface TracedModel {
  /** Absolute path; null for a built-in protocol. */
  readonly file: string | null
  readonly protocol: AnyProtocol
  readonly suite: Suite
  /** The suite's name in the catalogue, or its export name in the file. */
  readonly key: string
  /** The property that the trace violates. */
  readonly property: AnyProperty
}

/** `file` is the path of the trace. Throws `UsageError` if the protocol, variant or property is missing. */
export async function modelOf(trace: Trace, file: string, modelFile: string | undefined): Promise<TracedModel> {
  const found = await protocolOfTrace(trace, file, modelFile)
  const isBuiltIn = isAssertionsProperty(found.suite, trace.property.name)
  // No step of such a run failed, so it was recorded on the model itself.
  if (trace.origin.by === 'run' || (isBuiltIn && trace.verdict === 'holds'))
    return { ...found, property: exceptionsPlaceholder }
  if (isBuiltIn)
    return {
      ...found,
      ...recordFailures(failureKindNamed(trace.property.name), found.protocol, () => systemOf(trace, found.protocol)),
    }
  return { ...found, property: propertyOf(trace, file, found.suite) }
}

export function propertyOf(trace: Trace, file: string, { properties }: Suite): AnyProperty {
  const property = properties.find(({ name }) => name === trace.property.name)
  if (property) return property
  const names = properties.map(({ name }) => name)
  throw unknownName('property', trace.property.name, names, { where: `of ${trace.protocol} (named in ${file})` })
}

/** The error for a property whose kind has changed since the trace was recorded. */
export const kindMismatchError = ({ name, kind }: AnyProperty, trace: Trace, file: string): UsageError =>
  new UsageError(
    `expected '${name}' to be an ${trace.property.kind}, as in ${file}, got an ${kind}: the model changed; search again`,
  )

/** A trace names its model from its own folder, so it loses the model when it is moved, or downloaded from a page. */
function expectModelOfTrace(model: string, file: string): void {
  if (currentHost().files.kindOf(model) !== undefined) return
  const hint = `${file} names it from its own folder; if either has moved, give the model with --model-file`
  throw new UsageError(`expected a model file, got ${model}: there is no such file (${hint})`)
}

/** Returns the trace's protocol, with its suite and file. */
export async function protocolOfTrace(trace: Trace, file: string, modelFile: string | undefined) {
  const path = modelFile ?? (trace.modelFile === null ? undefined : resolve(dirname(file), trace.modelFile))
  const { inMemory } = currentEnvironment()
  const { file: absolute } = inMemory ?? { file: path === undefined ? null : resolve(path) }
  if (modelFile === undefined && inMemory === undefined && absolute !== null) expectModelOfTrace(absolute, file)
  const suites = await suitesOf(absolute, trace.protocol)
  const findSuite = (variant: string | null) => {
    const own = [...suites].filter(
      ([, { protocol }]) => protocol.name === trace.protocol && protocol.variant === variant,
    )
    // A file may export several suites of one protocol.
    return own.find(([, { properties }]) => properties.some(({ name }) => name === trace.property.name)) ?? own[0]
  }
  const violated = findViolatedSuite(trace, suites.values())
  const [key, suite] =
    [...suites].find(([, each]) => each === violated) ?? findSuite(trace.variant) ?? findSuite(null) ?? []
  if (key === undefined || suite === undefined)
    throw unknownName('protocol', trace.protocol, [...suites.keys()], { where: `(named in ${file})` })
  const isOwn = suite.protocol.variant === trace.variant
  const protocol = isOwn ? suite.protocol : protocolIn(suites, { file: absolute, suite: key, variant: trace.variant })
  return { file: absolute, key, suite, protocol }
}

/** Throws `UsageError` if the model does not behave as the trace records. */
export function replayOnModel(system: System, trace: Trace, file: string): Run {
  return withMismatchAsUsageError(trace, file, () => traceKind(trace).replay(trace, system))
}

/** Runs `replay`, and turns a mismatch between trace and model into a `UsageError`. */
export function withMismatchAsUsageError<T>(trace: Trace, file: string, replay: () => T): T {
  try {
    return replay()
  } catch (error) {
    if (!(error instanceof ReplayMismatch)) throw error
    const model = `${traceKind(trace).terms.model} ${protocolName({ name: trace.protocol, variant: trace.variant })}`
    throw new UsageError(`${file} does not fit the ${model}: ${error.message} (${error.hint})`)
  }
}
