/** Compares a counterexample with the model that its protocol was made from, and locates the change in the source. */

import {
  changedCode,
  changesBehind,
  type FileNamer,
  rangesOf,
  replacedFunctions,
  type SourceChange,
} from '../../../explore/analyses/causes/index.js'
import {
  calleeNameOf,
  declarationOf,
  loadSource,
  type SourceFile,
  type SyntaxNode,
  stringOf,
} from '../../../kernel/guards/index.js'
import {
  type AnyProtocol,
  canonicalText,
  isShipped,
  ModelError,
  protocolName,
  type ScheduledEvent,
  toJson,
} from '../../../kernel/index.js'
import { baseOf } from '../../../kernel/internal.js'
import { isFunction } from '../../../kernel/user-code/source/index.js'
import { findFirstDifference } from '../../../traces/compare/index.js'
import { ReplayMismatch, type Trace, type TraceEdit, traceKind } from '../../../traces/index.js'
import { differenceSentence } from '../../../traces/render/compare/index.js'
import { isInCatalogue, shippedSourceOf } from '../../loading/copies.js'
import type { LoadedModel } from '../../loading/instrumented-model.js'
import { shippedSuite } from '../../loading/shipped.js'
import { type InstrumentedRun, withinWatchdog } from './instrumented-run.js'

type Model = Pick<LoadedModel, 'suite' | 'protocol'>

/** The protocol and its bases, nearest first. */
function lineageOf(protocol: AnyProtocol): AnyProtocol[] {
  const base = baseOf(protocol)
  // A shipped protocol that builds on another is a design of its own, and not a change to look for.
  return base === undefined || (protocol.variant === null && isShipped(protocol))
    ? [protocol]
    : [protocol, ...lineageOf(base)]
}

/** A handler that a later layer replaces may still run, since the replacement can call it. */
const layersAbove = (protocol: AnyProtocol, base: AnyProtocol): AnyProtocol[] =>
  lineageOf(protocol).filter((each) => !lineageOf(base).includes(each))

/** A variant of a variant makes one change in several entries, so it is compared with the protocol below both. */
function basesOf({ suite, protocol }: Model): AnyProtocol[] {
  if (protocol !== suite.protocol) return [suite.protocol]
  return lineageOf(protocol)
    .slice(1)
    .filter(({ variant }) => variant === null)
}

/** A copy without `copiedFrom` is recognised by its name and its source. */
async function originalOf({ suite: { copiedFrom }, protocol }: Model): Promise<AnyProtocol | undefined> {
  const name = copiedFrom ?? protocol.name
  const original = isInCatalogue(name) ? (await shippedSuite(name))?.protocol : undefined
  if (original === undefined || lineageOf(protocol).some(({ definition }) => definition === original.definition))
    return undefined
  return copiedFrom !== undefined || original.definition.source === protocol.definition.source ? original : undefined
}

interface DescribedDifference extends Omit<TraceEdit, 'ranges'> {
  /** Present if the difference is in an event that could follow the last step. */
  readonly next?: ScheduledEvent
}

export function describeDifference(
  trace: Trace,
  protocol: AnyProtocol,
  base: AnyProtocol,
  names: { readonly base: string; readonly variant: string },
): DescribedDifference | undefined {
  try {
    const difference = withinWatchdog(() => findFirstDifference(trace, protocol, base))
    if (difference === undefined) return undefined
    const next = difference.type === 'next' && { next: difference.changed.event }
    return { step: difference.step, sentence: differenceSentence(trace, difference, names), ...next }
  } catch (error) {
    if (error instanceof ModelError || error instanceof ReplayMismatch) return undefined
    throw error
  }
}

/** The changes that the differing step executes. */
function changesAt(
  changes: readonly SourceChange[],
  { step, next }: DescribedDifference,
  replayed: InstrumentedRun | undefined,
): SourceChange[] {
  if (replayed === undefined) return changesBehind(changes, [], step)
  const run = replayed.run.prefix(replayed.run.length)
  const choice = next && run.resolve(next)
  if (choice) run.take(choice)
  return changesBehind(changes, replayed.executions.of(run), next ? step + 1 : step)
}

/** Returns `undefined` if the model has no base, behaves like it in this run, or cannot be compared with it. */
export async function findEdit(
  model: Model,
  trace: Trace,
  nameOf: FileNamer,
  replayed?: InstrumentedRun,
): Promise<TraceEdit | undefined> {
  const { protocol, suite } = model
  // Real code is compared only as a variant of other real code.
  if (!traceKind(trace).storesSchedule || (protocol.definition.runtime !== undefined && protocol.variant === null))
    return undefined
  const original = await originalOf(model)
  for (const [i, base] of basesOf(model).entries()) {
    // What a copy builds on was copied with it.
    if (original !== undefined && base.name !== protocol.name && protocol.name === original.name) break
    const variant = protocol !== suite.protocol ? 'the bug' : protocol.variant === null ? protocol.name : 'the variant'
    const found = describeDifference(trace, protocol, base, {
      base: variant === base.name ? 'the original' : protocolName(base),
      variant,
    })
    if (found === undefined) continue
    const copy = replayed && (protocol === suite.protocol ? basesOf(replayed)[i] : baseOf(replayed.protocol))
    const replaced =
      replayed && copy ? replacedFunctions(layersAbove(replayed.protocol, copy), copy, replayed.probes) : []
    const executed = changesAt(replaced, found, replayed)
    const ranges = rangesOf(executed.length > 0 ? executed : variantCalls(protocol, replayed), nameOf)
    return { step: found.step, sentence: found.sentence, ranges }
  }
  if (original === undefined) return undefined
  const names = { base: `the shipped ${original.name}`, variant: 'your copy' }
  const found = describeDifference(trace, protocol, original, names) ?? describeConfigChange(trace, protocol, original)
  if (found === undefined) return undefined
  const changes = replayed?.probes.sources.flatMap(changesSinceCopy) ?? []
  const executed = changesAt(changes, found, replayed)
  return {
    step: found.step,
    sentence: found.sentence,
    ranges: rangesOf(executed.length > 0 ? executed : changes, nameOf),
  }
}

/** The entries of the protocol's patches. They locate one that is not a function, or whose code is not known. */
const variantCalls = (protocol: AnyProtocol, replayed: InstrumentedRun | undefined): SourceChange[] =>
  variantPatches(protocol, replayed).flatMap(({ source, node }) =>
    likeliestEntries(node).map((node) => ({ source, node })),
  )

/** The patches in the calls of `variant` that made the protocol, the last one first. */
export function variantPatches(protocol: AnyProtocol, replayed?: InstrumentedRun): SourceChange[] {
  return lineageOf(protocol)
    .filter(({ variant }) => variant !== null)
    .flatMap((each) => {
      const { file, line } = declarationOf(each)?.location ?? {}
      const sources = file === undefined ? (replayed?.probes.sources ?? []) : [loadSource(file)]
      return sources.flatMap((source) =>
        source.nodes
          .filter((node) => node.arguments?.length === 3 && calleeNameOf(node) === 'variant')
          .filter((node) =>
            line === undefined ? stringOf(node.arguments![1]) === each.variant : source.locate(node).line === line,
          )
          .map((call) => ({ source, node: call.arguments![2]! })),
      )
    })
}

/** No replaced function is known to have run, so the other entries are the likelier cause. */
function likeliestEntries(patch: SyntaxNode): SyntaxNode[] {
  const entries = replacedEntries(patch)
  const values = entries.filter(({ type, value }) => type === 'Property' && !isFunction(value as SyntaxNode))
  return values.length > 0 ? values : entries
}

/** The innermost entries of a patch such as `{ server: { durable: [] } }`, which may be the result of a function. */
function replacedEntries(patch: SyntaxNode): SyntaxNode[] {
  const isPatchFunction = patch.role === 'CallExpression.arguments' && patch.type === 'ArrowFunctionExpression'
  const inner = (isPatchFunction ? patch.body : patch.type === 'Property' ? patch.value : patch) as SyntaxNode
  return inner.type === 'ObjectExpression' && inner.childNodes.length > 0
    ? inner.childNodes.flatMap(replacedEntries)
    : [patch]
}

export function changesSinceCopy(source: SourceFile): SourceChange[] {
  const parts = source.file.split(/[\\/]/)
  const original = shippedSourceOf(source.file)
  return original === undefined || parts.at(-3) === 'properties' ? [] : changedCode(source, original)
}

function describeConfigChange(
  { config: { name } }: Trace,
  protocol: AnyProtocol,
  original: AnyProtocol,
): Omit<TraceEdit, 'ranges'> | undefined {
  const [own, shipped] = [protocol, original].map(
    ({ definition }) => definition.configs[name ?? ''] as Record<string, unknown> | undefined,
  )
  if (own === undefined || shipped === undefined) return undefined
  const fields = Object.keys(shipped).filter(
    (field) => canonicalText(toJson(own[field] ?? null)) !== canonicalText(toJson(shipped[field] ?? null)),
  )
  if (fields.length === 0) return undefined
  return {
    step: 0,
    sentence: `The configuration ${name} differs from that of the shipped ${original.name} in ${fields.join(', ')}`,
  }
}
