/** Warns of the suites, properties and variants that a model file declares and that no command checks. */
import { resolve } from 'node:path'
import {
  findUserCaller,
  findUserFrame,
  loadSource,
  type ModelWarning,
  makeWarning,
  type SourceLocation,
  uniqueWarnings,
} from '../../kernel/guards/index.js'
import { type AnyProtocol, protocolName } from '../../kernel/index.js'
import type { AnyProperty, MachineSuite, Suite } from '../../properties/kinds/index.js'
import { realPathOrSelf } from '../platform/file-status.js'
import type { Declared, LoadRecord } from './declarations.js'
import type { ExportedModel } from './exported-suites.js'

/** `file` is the absolute path of the model file. Stacks are formatted only if something is unused, because that is slow. */
export function findLoadWarnings(file: string, { declared }: LoadRecord, model: ExportedModel): ModelWarning[] {
  // A suite that was made by spreading another has not read the parts that it adds.
  for (const { protocol, properties, variants } of model.suites.values())
    void [protocol.definition, properties.map(({ kind }) => kind), variants.map((bug) => bug.protocol.definition)]
  const isInModelFile = (site: SourceLocation): boolean => realPathOrSelf(resolve(site.file)) === realPathOrSelf(file)
  const unused = declared.flatMap((each) => {
    const site = each.isUsed ? undefined : statementOf(each)
    if (site === undefined) return []
    // Another file may use what a helper module declares.
    const isOwn = isInModelFile(site) || model.values.has(each.value) || isNeverMentioned(site)
    return isOwn && !isSpare(each, site, declared) ? [{ each, site }] : []
  })
  // Wording reads the declarations, which counts as a use, so it comes last.
  return uniqueWarnings(unused.map(({ each, site }) => makeWarning('unchecked', messageOf(each), site)))
}

/** A frame of Faultline or of Node's module loader. Those of Immutable and of built-in methods may separate the user's own. */
const isBoundary = (frame: string): boolean => /:\d+:\d+\)?$/.test(frame) && !/[\\/]immutable[\\/.]/.test(frame)

/** Returns the outermost of the user's calls that led to a declaration: the use of a factory, and not the factory. */
function statementOf({ call }: Declared): SourceLocation | undefined {
  if (findUserCaller(call) === undefined) return undefined
  let outermost: SourceLocation | undefined
  for (const frame of String(call.stack).split('\n')) {
    const site = findUserFrame({ stack: frame })
    if (site === undefined && isBoundary(frame)) break
    outermost = site ?? outermost
  }
  return outermost
}

/** Whether one call made several properties or variants, such as the levels of a lattice, and the file chose among them. */
function isSpare({ kind }: Declared, { file, line, column }: SourceLocation, all: readonly Declared[]): boolean {
  return all.some((other) => {
    const site = kind !== 'suite' && other.kind === kind && other.isUsed ? statementOf(other) : undefined
    return site?.file === file && site.line === line && site.column === column
  })
}

/** Whether the statement declares a top-level variable that its file neither exports nor mentions again. */
function isNeverMentioned({ file, line }: SourceLocation): boolean {
  const source = loadSource(file)
  const variable = source.nodes.find(
    (node) =>
      node.role === 'VariableDeclarator.id' &&
      node.parent.parent.role === 'Program.body' &&
      source.locate(node).line === line,
  )
  return variable?.name !== undefined && source.nodes.filter(({ name }) => name === variable.name).length === 1
}

function messageOf({ kind, value }: Declared): string {
  if (kind === 'property') return `property '${(value as AnyProperty).name}' is in no suite, so it is not checked`
  if (kind === 'variant')
    return `variant ${protocolName(value as AnyProtocol)} is in no suite, so it is not checked; give it a suite, or list it in \`variants\``
  const suite = value as Suite | MachineSuite
  const name = 'machine' in suite ? suite.machine.name : protocolName(suite.protocol)
  return `the suite of ${name} is not exported, so it is not checked`
}
