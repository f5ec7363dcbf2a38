/**
 * Reads the source of a model and its properties, and finds the mistakes with which a pass would mean nothing. The affected properties
 * are still searched, since a violation is worth finding, but a pass becomes `unknown`.
 */
import { declarationOf, locationSuffix, type ModelWarning, makeWarning } from '../../kernel/guards/index.js'
import { type AnyProtocol, modelKind } from '../../kernel/index.js'
import type { MachineSystem } from '../../kernel/machine/index.js'
import {
  type CodePart,
  type CollectionKind,
  findComparedCollections,
  findConstantTests,
  findStatefulWrite,
  type LocatedSlip,
  predicatesOf,
  usedByModel,
  usedByProperty,
} from '../../kernel/user-code/source/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { type UnknownVerdict, unknownVerdict } from '../judging/unknown-cause.js'

/** One mistake in the source, and its consequences. */
export interface SourceDoubt {
  /** The properties that cannot pass because of it. */
  readonly properties: readonly AnyProperty[]
  /** The verdict that they get in place of a pass. */
  readonly gap: UnknownVerdict
  /** Tells the user where the mistake is, and what to write instead. */
  readonly warning: ModelWarning
}

// Each configuration asks again, and analysing the source costs more than the quick runs of a small one. So results are cached.
const constantTestsByProperty = new WeakMap<AnyProperty, readonly LocatedSlip[]>()
const codeByDeclaration = new WeakMap<object, CodePart>()

/** The syntax trees of a property's predicates. */
const codeOfProperty = (property: AnyProperty): CodePart =>
  codeByDeclaration.getOrInsertComputed(property, () => {
    const code = usedByProperty(property.name, declarationOf(property))
    return { ...code, roots: predicatesOf(code.chain) }
  })

/** The syntax trees of the arguments with which a protocol, a role or a machine was declared. */
const codeOfModel = (part: object): CodePart =>
  codeByDeclaration.getOrInsertComputed(part, () => {
    const code = usedByModel(declarationOf(part))
    return { ...code, roots: code.chain.call?.arguments ?? [] }
  })

/** Returns a function that turns a mistake into a doubt of these properties. */
const toDoubt =
  (code: ModelWarning['code'], cause: UnknownVerdict['cause'], properties: readonly AnyProperty[]) =>
  ({ problem, advice, location }: LocatedSlip): SourceDoubt => ({
    properties,
    gap: unknownVerdict(cause, problem + locationSuffix(location)),
    warning: makeWarning(code, `${problem}; ${advice}`, location),
  })

/** Finds the tests in properties that cannot affect the answer, such as `a.term === a.term`, or a `return` inside `forEach`. */
export const findTestsThatCannotFail = (properties: readonly AnyProperty[]): SourceDoubt[] =>
  properties.flatMap((property) =>
    constantTestsByProperty
      .getOrInsertComputed(property, () => findConstantTests(property))
      .map(toDoubt('constant-test', 'vacuous', [property])),
  )

/**
 * Finds where a machine's set or `each` variable is compared like a single value, as with `===`, which ignores its contents. In a
 * property, the mistake affects that property alone. In an action it changes what the machine does, and so affects them all.
 */
export function findComparisonsByIdentity(system: MachineSystem, properties: readonly AnyProperty[]): SourceDoubt[] {
  const variables = new Map<string, CollectionKind>()
  for (const { name, kind, sets } of system.layout.variables) {
    if (kind === 'subset-of') variables.set(name, 'set')
    if (kind === 'each') variables.set(name, sets ? 'function of sets' : 'function')
  }
  if (variables.size === 0) return []
  // A local of a process is stored as an `each`, but the steps of that process see a single value, which they may compare.
  const variablesInSteps = new Map([...variables].filter(([name]) => !system.translation?.locals.includes(name)))
  const doubtsIn = (code: CodePart, kinds: typeof variables, affected: readonly AnyProperty[]): SourceDoubt[] =>
    findComparedCollections(code, kinds).map(toDoubt('compared-by-identity', 'undecided', affected))
  return [
    ...properties.flatMap((property) => doubtsIn(codeOfProperty(property), variables, [property])),
    ...doubtsIn(codeOfModel(system.machine), variablesInSteps, properties),
  ]
}

/** The source of a machine and of its properties. */
export const codeOfMachine = ({ machine }: MachineSystem, properties: readonly AnyProperty[]): CodePart[] => [
  codeOfModel(machine),
  ...properties.map(codeOfProperty),
]

/**
 * Finds the writes to a module-level variable that later calls read. The usual test for such state compares the model with a fresh copy
 * of its modules. This one serves where no copy can be loaded, as in Vitest.
 */
export function findModuleStateWrites(protocol: AnyProtocol, properties: readonly AnyProperty[]): SourceDoubt[] {
  const { roles, configs, fields } = protocol.definition
  const hasOneConfig = Object.keys(configs).length === 1 && fields === undefined
  const doubtsIn = (parts: readonly CodePart[], affected: readonly AnyProperty[]): SourceDoubt[] => {
    const write = findStatefulWrite(parts, hasOneConfig)
    if (write === undefined) return []
    const problem = `the write to ${write.code} changes a value outside the state, which later calls read`
    const advice =
      "searches neither store nor restore it, so keep it in the model's state, or compute it once at the top level"
    return [toDoubt('shared-state', 'undecided', affected)({ problem, advice, location: write.location })]
  }
  const model = [modelKind(protocol).declaredModel(protocol), ...Object.values(roles)]
  return [
    ...doubtsIn(model.map(codeOfModel), properties),
    ...properties.flatMap((property) => doubtsIn([codeOfProperty(property)], [property])),
  ]
}
