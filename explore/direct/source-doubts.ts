/** The mistakes in the source of a model or a property that prevent a pass. A violation is still worth finding. */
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
import type { AnyProperty } from '../../properties/index.js'
import { type UnknownVerdict, unknownVerdict } from '../judging/unknown-cause.js'

export interface SourceDoubt {
  readonly properties: readonly AnyProperty[]
  readonly gap: UnknownVerdict
  readonly warning: ModelWarning
}

/** Reading the source costs more than the quick runs of a small configuration. */
const constantTests = new WeakMap<AnyProperty, readonly LocatedSlip[]>()
const codeParts = new WeakMap<object, CodePart>()

const codeOfProperty = (property: AnyProperty): CodePart =>
  codeParts.getOrInsertComputed(property, () => {
    const code = usedByProperty(property.name, declarationOf(property))
    return { ...code, roots: predicatesOf(code.chain) }
  })

const codeOfModel = (part: object): CodePart =>
  codeParts.getOrInsertComputed(part, () => {
    const code = usedByModel(declarationOf(part))
    return { ...code, roots: code.chain.call?.arguments ?? [] }
  })

const doubtOf =
  (code: ModelWarning['code'], cause: UnknownVerdict['cause'], properties: readonly AnyProperty[]) =>
  ({ problem, advice, location }: LocatedSlip): SourceDoubt => ({
    properties,
    gap: unknownVerdict(cause, problem + locationSuffix(location)),
    warning: makeWarning(code, `${problem}; ${advice}`, location),
  })

export const doubtsOfConstantTests = (properties: readonly AnyProperty[]): SourceDoubt[] =>
  properties.flatMap((property) =>
    constantTests
      .getOrInsertComputed(property, () => findConstantTests(property))
      .map(doubtOf('constant-test', 'vacuous', [property])),
  )

/** A comparison in an action changes the machine, and so concerns every property. */
export function doubtsOfComparedCollections(system: MachineSystem, properties: readonly AnyProperty[]): SourceDoubt[] {
  const variables = new Map<string, CollectionKind>()
  for (const { name, kind, sets } of system.layout.variables) {
    if (kind === 'subset-of') variables.set(name, 'set')
    if (kind === 'each') variables.set(name, sets ? 'function of sets' : 'function')
  }
  if (variables.size === 0) return []
  // A step reads a local as a plain value.
  const inSteps = new Map([...variables].filter(([name]) => !system.translation?.locals.includes(name)))
  const doubtsIn = (code: CodePart, kinds: typeof variables, affected: readonly AnyProperty[]): SourceDoubt[] =>
    findComparedCollections(code, kinds).map(doubtOf('compared-by-identity', 'undecided', affected))
  return [
    ...properties.flatMap((property) => doubtsIn(codeOfProperty(property), variables, [property])),
    ...doubtsIn(codeOfModel(system.machine), inSteps, properties),
  ]
}

/** The source of a machine and of its properties. */
export const codeOfMachine = ({ machine }: MachineSystem, properties: readonly AnyProperty[]): CodePart[] => [
  codeOfModel(machine),
  ...properties.map(codeOfProperty),
]

/** For a model whose module-level state cannot be found by comparing fresh copies. */
export function doubtsOfStatefulWrites(protocol: AnyProtocol, properties: readonly AnyProperty[]): SourceDoubt[] {
  const { roles, configs, fields } = protocol.definition
  const hasOneConfig = Object.keys(configs).length === 1 && fields === undefined
  const doubtsIn = (parts: readonly CodePart[], affected: readonly AnyProperty[]): SourceDoubt[] => {
    const write = findStatefulWrite(parts, hasOneConfig)
    if (write === undefined) return []
    const problem = `the write to ${write.code} changes a value outside the state, which later calls read`
    const advice =
      "searches neither store nor restore it, so keep it in the model's state, or compute it once at the top level"
    return [doubtOf('shared-state', 'undecided', affected)({ problem, advice, location: write.location })]
  }
  const model = [modelKind(protocol).declaredModel(protocol), ...Object.values(roles)]
  return [
    ...doubtsIn(model.map(codeOfModel), properties),
    ...properties.flatMap((property) => doubtsIn([codeOfProperty(property)], [property])),
  ]
}
