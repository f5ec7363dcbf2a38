/**
 * Turns the sites that handlers reached into the lines that never ran. It lists only branches of functions that a handler
 * entered and that nothing else can call, since the calls of properties and observers are not recorded.
 */
import { isFunction, keyName, type SyntaxNode } from '../../../kernel/user-code/source/index.js'
import { ancestorsOf, type Site } from './instrument.js'
import type { Probes } from './probes.js'
import type { FileNamer } from './step-code.js'

export interface UnreachedLines {
  readonly file: string
  readonly first: number
  readonly last: number
  /** Set if other code on this line did run. `first` and `last` are then equal. */
  readonly isPartial?: true
  /** Set in a copy of a shipped model, if the original lacks one of these lines. */
  readonly isEdited?: true
}

const HANDLER_KEY = /^(init|invoke|receive|timeout|recover|rules|actions)$/
/** What may share a line with a branch without being code of its own. */
const [BEFORE, AFTER] = [/^[\s?:;]*$/, /^[\s,;)\]}]*(\/\/.*)?$/]

const isInHandlerTable = (node: SyntaxNode): boolean =>
  ancestorsOf(node).some((each) => each.type === 'Property' && HANDLER_KEY.test(keyName(each) ?? ''))

const variableNameOf = ({ id, role, parent }: SyntaxNode): string | undefined =>
  id?.name ?? (role === 'VariableDeclarator.init' ? parent.id!.name : undefined)

const nameOfFunction = (node: SyntaxNode): string | undefined =>
  variableNameOf(node) ?? (node.role === 'Property.value' && !isInHandlerTable(node) ? keyName(node.parent) : undefined)

/** `reached` and `loaded` hold the ids of the sites that ran in handlers, and while the model was loaded. */
export function unreachedLines(
  probes: Probes,
  reached: ReadonlySet<number>,
  loaded: ReadonlySet<number>,
  nameOf: FileNamer,
): UnreachedLines[] {
  const { sites } = probes
  const ran = new Set(sites.filter((_, id) => reached.has(id) || loaded.has(id)))
  const entered = new Set(sites.filter((_, id) => reached.has(id)))
  const shared = sharedFunctions(probes, nodesOf(ran), nodesOf(entered))
  // A method of a class runs in the original, if the state holds an instance of it.
  const isCovered = (site: Site | undefined): boolean =>
    site !== undefined &&
    !ancestorsOf(site.node).some((each) => each.type === 'ClassBody' || shared.has(each)) &&
    !shared.has(site.node) &&
    (entered.has(site) || isCovered(site.owner))
  const missed = sites.filter((site) => !ran.has(site) && isCovered(site.owner) && !isDefensive(site.node))
  const lines = missed.flatMap((site) => linesOf(site, nameOf))
  return mergeRanges(lines)
}

const nodesOf = (sites: ReadonlySet<Site>): Set<SyntaxNode> =>
  new Set([...sites].flatMap(({ kind, node }) => (kind === 'function' ? [node] : [])))

/** A branch that only throws is meant never to run. */
const isDefensive = (node: SyntaxNode): boolean => node.type === 'ThrowStatement'

/** The functions that code outside handlers may call. They are matched by name, which errs towards more. */
function sharedFunctions(
  { sources }: Probes,
  ran: ReadonlySet<SyntaxNode>,
  entered: ReadonlySet<SyntaxNode>,
): Set<SyntaxNode> {
  const nodes = sources.flatMap((source) => source.nodes)
  const functions = nodes.filter(isFunction)
  const uses = nodes
    .filter(({ type, role }) => type === 'Identifier' && !/\.(id|key|params|local|exported)$|^TS/.test(role))
    .filter(
      ({ role, name, parent }) => role !== 'ImportSpecifier.imported' || name !== (parent.local as SyntaxNode).name,
    )
    .map((use) => ({ use, within: ancestorsOf(use).filter(isFunction) }))
  const isOutsideHandlers = ({ use, within }: (typeof uses)[number]): boolean => {
    if (isInHandlerTable(use)) return false
    // The top level may pass a function on, as in `always('safe', isSafe)`.
    if (within.length === 0) return use.role !== 'CallExpression.callee'
    // A helper counts once it is shared, and a callback inside a handler's helper never does.
    const outermostUnrun = within.findLast((each) => !ran.has(each))
    return (
      outermostUnrun !== undefined &&
      variableNameOf(outermostUnrun) === undefined &&
      !within.some((each) => entered.has(each))
    )
  }
  const shared = new Set<SyntaxNode>()
  for (let open = uses.filter(isOutsideHandlers); open.length > 0;) {
    const names = new Set(open.map(({ use }) => use.name))
    const added = new Set(functions.filter((each) => !shared.has(each) && names.has(nameOfFunction(each) ?? '')))
    for (const each of added) shared.add(each)
    open = uses.filter(({ within }) => within.some((each) => added.has(each)))
  }
  return shared
}

function linesOf({ kind, source, node: own }: Site, nameOf: FileNamer): UnreachedLines[] {
  const node = kind === 'function' ? (own.body as SyntaxNode) : own
  // Its statements are sites themselves.
  if (node.type === 'BlockStatement') return []
  const text = source.text!
  // A statement may end with the semicolon that starts the next line.
  const end = node.start + text.slice(node.start, node.end).replace(/\s*;$/, '').length
  const [first, last] = [source.locate(node), source.locate({ start: end - 1 })]
  const before = text.slice(node.start - first.column + 1, node.start)
  const after = /.*/.exec(text.slice(end, end + 500))![0]
  const file = nameOf(source.file)
  const [from, to] = [first.line + Number(!BEFORE.test(before)), last.line - Number(!AFTER.test(after))]
  return from <= to
    ? [{ file, first: from, last: to }]
    : [{ file, first: first.line, last: first.line, isPartial: true }]
}

/** Sorts by file and line, joins adjacent ranges, and drops what another range includes. */
function mergeRanges(ranges: readonly UnreachedLines[]): UnreachedLines[] {
  const merged: UnreachedLines[] = []
  const order = (a: UnreachedLines, b: UnreachedLines): number =>
    Number(a.file > b.file) - Number(a.file < b.file) ||
    a.first - b.first ||
    Number(!b.isPartial) - Number(!a.isPartial)
  for (const range of ranges.toSorted(order)) {
    const previous = merged.at(-1)?.file === range.file ? merged.at(-1)! : undefined
    if (previous !== undefined && range.last <= previous.last) continue
    const joins = previous !== undefined && !previous.isPartial && !range.isPartial && range.first <= previous.last + 1
    if (joins) merged[merged.length - 1] = { ...previous, last: range.last }
    else merged.push(range)
  }
  return merged
}
