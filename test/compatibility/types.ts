/**
 * Describes the declarations of a package as a graph of exports, members, parameters and results, and finds what a later
 * package lacks. Names of unexported types and files are not in the graph, so they may change.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

// biome-ignore lint/suspicious/noExplicitAny: objects of TypeScript 5's compiler API, which is installed only for the test
type Api = any

/** A node stands for a union. An edge without a target is a primitive, a literal, or lies beyond the depth limit. */
export type TypeGraph = { edges: Record<string, number | null>; required: string[] }[]

const DEPTH = { models: 3, other: 7 }

/** Only Faultline uses the kernel's `System` in a `Run`, and the runtime of a simulation. They differ between the releases. */
const isInternal = (type: Api): boolean => ['System', 'RoleRuntime'].includes(type.symbol?.name)

/** Returns the declaration file of each entry point, as the compiler resolves it. */
function entryPointsOf(ts: Api, home: string, options: object): [specifier: string, file: string][] {
  const { exports } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'))
  const models = readdirSync(join(home, 'models')).filter((name) => existsSync(join(home, 'models', name, 'index.ts')))
  return Object.keys(exports)
    .filter((entry) => !entry.endsWith('.json'))
    .flatMap((entry) => (entry.includes('*') ? models.map((name) => entry.replace('*', name)) : [entry]))
    .map((entry) => {
      const specifier = entry.replace('.', 'faultline')
      const args = [join(home, 'user.mts'), options, ts.sys, undefined, undefined, ts.ModuleKind.ESNext]
      const { resolvedModule } = ts.resolveModuleName(specifier, ...args)
      if (resolvedModule?.extension !== '.d.ts') throw new Error(`${specifier} has no declarations`)
      return [specifier, resolvedModule.resolvedFileName]
    })
}

export class Declarations {
  readonly #ts: Api
  readonly #program: Api
  readonly #checker: Api
  readonly #home: string
  readonly #entryPoints: [specifier: string, file: string][]

  constructor(ts: Api, home: string) {
    const options = { strict: true, module: ts.ModuleKind.NodeNext, types: [], noEmit: true }
    this.#ts = ts
    this.#home = home
    this.#entryPoints = entryPointsOf(ts, home, options)
    this.#program = ts.createProgram(
      this.#entryPoints.map(([, file]) => file),
      options,
    )
    this.#checker = this.#program.getTypeChecker()
  }

  /** The compiler's errors in the package's own files. Those of other packages may need Node or DOM types. */
  errors(): string[] {
    const program = this.#program
    return program
      .getSourceFiles()
      .filter((file: Api) => this.#isOwn(file))
      .flatMap((file: Api) => [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)])
      .map(
        ({ file, messageText }: Api) => `${file.fileName}: ${this.#ts.flattenDiagnosticMessageText(messageText, ' ')}`,
      )
  }

  /** Node 0 has an edge for each export. */
  graph(): TypeGraph {
    const graph: TypeGraph = [{ edges: {}, required: [] }]
    const ids = new Map<string, number>()
    const queue: [id: number, types: Api[], depth: number][] = []
    const visit = (types: Api[], depth: number): number | null => {
      const key = keyOf(types)
      if (types.length > 0 && depth > 0 && !ids.has(key)) {
        ids.set(key, graph.length)
        queue.push([graph.push({ edges: {}, required: [] }) - 1, types, depth])
      }
      return ids.get(key) ?? null
    }
    for (const isModel of [false, true]) {
      for (const [name, types] of this.#exports())
        if (name.startsWith('faultline/models/') === isModel)
          graph[0]!.edges[name] = visit(types, isModel ? DEPTH.models : DEPTH.other)
      for (const [id, types, depth] of queue) {
        const { edges, required } = this.#describe(types)
        const targets = [...edges].map(([label, next]) => [label, visit(next, depth - 1)])
        graph[id] = { edges: Object.fromEntries(targets), required }
      }
      queue.length = 0
    }
    return graph
  }

  /** Returns the shortest path to each part of `released` that is gone, or that changed between optional and required. */
  breaks(released: TypeGraph): string[] {
    const found: string[] = []
    const seen = new Set<string>()
    const queue: [path: string, id: number, types: Api[], isInput: boolean][] = [['', 0, [], false]]
    for (const [path, id, types, isInput] of queue) {
      const old = released[id]!
      const now = id === 0 ? { edges: this.#exports(), required: [] } : this.#describe(types)
      const [needed, given] = isInput ? [now.required, old.required] : [old.required, now.required]
      // An object where there was none, as in `string | { name }`, requires nothing of earlier programs.
      const hadMembers = Object.keys(old.edges).some((label) => label.startsWith('.'))
      // No program can write a value of a class with private fields, so a new member of one requires nothing either.
      const isNominalInput = isInput && types.length > 0 && types.every(this.#hasPrivateFields)
      for (const label of hadMembers && !isNominalInput ? needed : [])
        if (!given.includes(label) && now.edges.has(label))
          found.push(`${path}${label} is now ${isInput ? 'required' : 'optional'}`)
      for (const [label, next] of Object.entries(old.edges)) {
        const target = now.edges.get(label)
        if (target === undefined) {
          if (!(label.startsWith(' = ') && now.edges.has(': string'))) found.push(`${path}${label} is gone`)
          continue
        }
        const isNextInput = isInput !== /^\(\d/.test(label)
        const key = `${next} ${isNextInput} ${keyOf(target)}`
        if (next !== null && !seen.has(key)) queue.push([path + label, next, target, isNextInput])
        seen.add(key)
      }
    }
    return found
  }

  #isOwn = ({ fileName }: Api): boolean => fileName.startsWith(join(this.#home, 'dist'))

  #exports(): Map<string, Api[]> {
    const [checker, { SymbolFlags }] = [this.#checker, this.#ts]
    const found = new Map<string, Api[]>()
    for (const [specifier, file] of this.#entryPoints)
      for (const exported of checker.getExportsOfModule(
        checker.getSymbolAtLocation(this.#program.getSourceFile(file)),
      )) {
        const symbol = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
        if (symbol.flags & SymbolFlags.Value)
          found.set(`${specifier} ${exported.name}`, [checker.getTypeOfSymbol(symbol)])
        if (symbol.flags & SymbolFlags.Type)
          found.set(`${specifier} type ${exported.name}`, [checker.getDeclaredTypeOfSymbol(symbol)])
      }
    return found
  }

  #describe(types: Api[]): { edges: Map<string, Api[]>; required: string[] } {
    const [checker, { TypeFlags, SymbolFlags, ObjectFlags }] = [this.#checker, this.#ts]
    const edges = new Map<string, Api[]>()
    const add = (label: string, ...next: Api[]) => edges.set(label, [...(edges.get(label) ?? []), ...next])
    const alternatives = (type: Api): Api[] => {
      const bound = type.flags & TypeFlags.Instantiable ? checker.getBaseConstraintOfType(type) : type
      return bound === undefined ? [] : bound.isUnion() ? bound.types.flatMap(alternatives) : [bound]
    }
    /** The labels that each alternative requires. */
    const requirements: string[][] = []
    /** The same for objects that are intersected with a type parameter. The snapshots take no requirement from these. */
    const genericRequirements: string[][] = []
    for (const alternative of types.flatMap(alternatives)) {
      const members: string[] = []
      for (const type of alternative.isIntersection() ? alternative.types.flatMap(alternatives) : [alternative]) {
        const declarations =
          type.objectFlags & (ObjectFlags.Anonymous | ObjectFlags.Mapped) ? [] : type.symbol?.declarations
        const isForeign = declarations?.some((node: Api) => !this.#isOwn(node.getSourceFile()))
        if (type.isStringLiteral()) add(` = '${type.value}'`)
        else if (type.flags & (TypeFlags.StringLike | TypeFlags.NumberLike | TypeFlags.BooleanLike | TypeFlags.Null))
          add(`: ${checker.typeToString(checker.getBaseTypeOfLiteralType(type))}`)
        else if (!(type.flags & TypeFlags.Object) || isInternal(type)) continue
        else if (checker.isArrayType(type) || checker.isTupleType(type)) add('[]', ...checker.getTypeArguments(type))
        else if (isForeign) {
          const name = `<${type.symbol.name.replace('Readonly', '')}>`
          add(name, ...(type.objectFlags & ObjectFlags.Reference ? (type.typeArguments ?? []) : []))
        } else {
          for (const member of checker.getPropertiesOfType(type)) {
            // Private and symbol-keyed members.
            if (/^(#|__[#@])/.test(member.name) || this.#isPrivate(member)) continue
            add(`.${member.name}`, checker.getTypeOfSymbol(member))
            if (!(member.flags & SymbolFlags.Optional)) members.push(`.${member.name}`)
          }
          for (const index of checker.getIndexInfosOfType(type)) add('[key]', index.type)
          for (const signature of [...type.getCallSignatures(), ...type.getConstructSignatures()]) {
            for (const [i, parameter] of signature.parameters.entries())
              add(`(${i})`, checker.getTypeOfSymbol(parameter))
            add('()', signature.getReturnType())
          }
        }
      }
      const parts: Api[] = alternative.types ?? [alternative]
      if (parts.every(({ flags }) => flags & TypeFlags.Object)) requirements.push(members)
      else if (parts.length > 1 && parts.every(({ flags }) => flags & (TypeFlags.Object | TypeFlags.Instantiable)))
        genericRequirements.push(members)
    }
    const all = [...requirements, ...genericRequirements]
    return {
      edges,
      required: (requirements[0] ?? []).filter((label) => all.every((each) => each.includes(label))),
    }
  }

  #hasPrivateFields = (type: Api): boolean =>
    this.#checker.getPropertiesOfType(type).some(({ name }: Api) => /^(#|__#)/.test(name))

  #isPrivate = ({ valueDeclaration }: Api): boolean =>
    valueDeclaration !== undefined &&
    (this.#ts.getCombinedModifierFlags(valueDeclaration) & this.#ts.ModifierFlags.NonPublicAccessibilityModifier) !== 0
}

const keyOf = (types: Api[]): string => [...new Set(types.map(({ id }) => id))].sort().join()
