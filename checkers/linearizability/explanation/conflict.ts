/**
 * Finds a small contradiction in the history of a single-value object: a cycle of operations, each of which must
 * precede the next.
 *
 * The base edges are real-time order and write-before-read. Others are derived: let `r` read from `w`, and let `v` be
 * another write. If `w` precedes `v`, so does `r`, because `v` would overwrite the value. If `v` precedes `r`, it also
 * precedes `w`. A cycle refutes the history without a search.
 *
 * With distinct written values and no failed comparisons, every illegal history has such a cycle (Gibbons & Korach,
 * "Testing shared memories" (1997), section 4). Otherwise there may be none, and the explanation uses the search's dead
 * ends.
 * Assumes: each value has a known writer. A read with several possible writers is omitted.
 */

import { type Operation, type Value, valueKey } from '../../history/index.js'
import { callOf, type Problem } from '../search/index.js'
import type { SequentialSpecification } from '../specifications/index.js'
import {
  type Conflict,
  type ConflictEdge,
  type NamedOperation,
  type ObservedEffect,
  operationNamer,
  operationsOfEdge,
} from './evidence.js'
import { findImpossibleValue, valueEffectsOf } from './impossible-values.js'
import { initialValuesOf } from './initial-values.js'
import { OrderGraph, type WeightedPath } from './order-graph.js'
import {
  accessesOf,
  INITIAL_WRITER,
  precedes,
  type RegisterAccess,
  type ValueSources,
  valueSourcesOf,
  writersOf,
} from './sources.js'

/** The analysis compares all pairs, so it is limited to this many operations before the contradiction. */
const OPERATIONS_MAX = 64

/** An `older` edge involves a third operation and is harder to follow, so it has a higher weight. */
const OLDER_EDGE_WEIGHT = 1.5

/**
 * @param until the history position by which the contradiction is complete
 * @returns `undefined` if the specification does not provide `values`, or no cycle is found
 */
export function findConflict<State>(
  specification: SequentialSpecification<State>,
  problem: Problem<State>,
  until: number,
): Conflict | undefined {
  const unwritten = findImpossibleValue(specification, problem)
  if (unwritten !== undefined) return unwritten
  const accesses = accessesOf(specification, problem.operations)
  if (accesses === undefined) return findMissingElement(specification, problem)
  const writers = writersOf(accesses, initialValuesOf(specification, problem.operations))
  const early = accesses.map((_, i) => i).filter((i) => accesses[i]!.operation.invoked <= until)
  const seenBy = new Map<number, number>()
  const sources = valueSourcesOf(accesses, writers, early.slice(-OPERATIONS_MAX), seenBy)
  const edges = new Contradiction(accesses, sources).find()
  return edges && { type: 'cycle', edges, ...observedEffectsOf(edges, accesses, seenBy) }
}

/** The cycle's indeterminate operations, each with a witness that it took effect, unless the edges already show one. */
function observedEffectsOf(
  edges: readonly ConflictEdge[],
  accesses: readonly RegisterAccess[],
  seenBy: ReadonlyMap<number, number>,
): Pick<Extract<Conflict, { type: 'cycle' }>, 'effects'> {
  const indices = new Map(accesses.map(({ operation }, i) => [operation.index, i]))
  const isShown = ({ from, because, since = [] }: ConflictEdge, { index }: NamedOperation): boolean =>
    (because === 'read-from' && from.index === index) ||
    since.some((edge) => isShown(edge, { index } as NamedOperation))
  const effects = new Map<number, ObservedEffect>()
  const pending = edges.flatMap(operationsOfEdge)
  for (const operation of pending) {
    const reader = seenBy.get(indices.get(operation.index)!)
    if (reader === undefined || effects.has(operation.index) || edges.some((edge) => isShown(edge, operation))) continue
    const shownBy = accesses[reader]!.operation
    effects.set(operation.index, { operation, shownBy })
    pending.push(shownBy)
  }
  return effects.size === 0 ? {} : { effects: [...effects.values()] }
}

class Contradiction {
  private readonly graph: OrderGraph<ConflictEdge>
  private readonly nodes: readonly number[]
  private readonly writes: readonly number[]

  constructor(
    private readonly accesses: readonly RegisterAccess[],
    private readonly sources: ValueSources,
  ) {
    this.nodes = [...sources.keys()].sort((a, b) => a - b)
    this.graph = new OrderGraph(this.nodes.length)
    this.writes = this.nodes.map((_, node) => node).filter((node) => this.at(node).left !== undefined)
  }

  find(): readonly ConflictEdge[] | undefined {
    this.addPlain()
    for (;;) {
      this.graph.close()
      const cycle = this.graph.cycle()
      if (cycle !== undefined) return fromRealTime(cycle.edges)
      if (!this.addDerived()) return undefined
    }
  }

  private addPlain(): void {
    for (const [from, i] of this.nodes.entries()) {
      const a = this.accesses[i]!.operation
      for (const [to, j] of this.nodes.entries()) {
        const b = this.accesses[j]!.operation
        if (!precedes(a, b)) continue
        this.graph.add(from, to, { from: a, to: b, type: a.process === b.process ? 'process' : 'real-time' }, 1)
      }
      const source = this.sources.get(i)
      if (source === undefined || source === INITIAL_WRITER) continue
      const { operation, left } = this.accesses[source]!
      const edge = { from: operation, to: a, type: 'value', because: 'read-from', value: left! } as const
      this.graph.add(this.nodes.indexOf(source), from, edge, 1)
    }
  }

  /** Adds the edges that existing paths imply. Returns `false` if there are none. */
  private addDerived(): boolean {
    const found: (() => void)[] = []
    for (const [reader, i] of this.nodes.entries()) {
      const source = this.sources.get(i)
      if (source === undefined) continue
      const writer = this.nodes.indexOf(source)
      for (const other of this.writes) {
        if (other === reader || other === writer) continue
        if (source === INITIAL_WRITER) found.push(...this.overwritten(reader, other))
        else {
          if (this.graph.reaches(writer, other)) found.push(...this.overwritten(reader, other, writer))
          if (this.graph.reaches(other, reader)) found.push(...this.older(other, writer, reader))
        }
      }
    }
    // Add them afterwards, so that each round's derivations use only edges from earlier rounds.
    for (const add of found) add()
    return found.length > 0
  }

  private overwritten(reader: number, other: number, writer?: number): (() => void)[] {
    if (this.graph.reaches(reader, other)) return []
    const premise = writer === undefined ? undefined : this.graph.path(writer, other)!
    const edge: ConflictEdge = {
      from: this.at(reader).operation,
      to: this.at(other).operation,
      type: 'value',
      because: 'overwritten',
      value: this.at(reader).found!,
      ...(writer === undefined ? {} : { writer: this.at(writer).operation }),
      ...since(premise),
    }
    return [() => this.graph.add(reader, other, edge, 1 + (premise?.weight ?? 0))]
  }

  private older(other: number, writer: number, reader: number): (() => void)[] {
    if (this.graph.reaches(other, writer)) return []
    const premise = this.graph.path(other, reader)!
    const edge: ConflictEdge = {
      from: this.at(other).operation,
      to: this.at(writer).operation,
      type: 'value',
      because: 'older',
      value: this.at(reader).found!,
      seenBy: this.at(reader).operation,
      ...since(premise),
    }
    return [() => this.graph.add(other, writer, edge, OLDER_EDGE_WEIGHT + premise.weight)]
  }

  private at(node: number): RegisterAccess {
    return this.accesses[this.nodes[node]!]!
  }
}

function since(premise: WeightedPath<ConflictEdge> | undefined): { since?: readonly ConflictEdge[] } {
  return premise === undefined ? {} : { since: premise.edges }
}

/** Rotates the cycle to start at a real-time edge, if it has one, because that is easiest to follow. */
function fromRealTime(edges: readonly ConflictEdge[]): readonly ConflictEdge[] {
  const start = Math.max(
    0,
    edges.findIndex(({ type }) => type !== 'value'),
  )
  return [...edges.slice(start), ...edges.slice(0, start)]
}

/**
 * Finds the first read of a whole collection that lacks an acknowledged element. Values that any operation may remove
 * are skipped. O(operations and elements read).
 */
function findMissingElement<State>(
  specification: SequentialSpecification<State>,
  { operations }: Pick<Problem<State>, 'operations'>,
): Conflict | undefined {
  const removable = new Set<string>()
  for (const operation of operations) {
    const { kind, grows, concerns } = specification.operations[operation.f]!
    if (kind === 'read' || grows) continue
    const values = concerns?.(callOf(specification, operation))
    if (values === undefined) return undefined
    for (const value of values) removable.add(valueKey(value))
  }
  const acknowledged = operations.filter(({ status }) => status === 'ok')
  const byCompletion = [...acknowledged].sort((a, b) => a.completed! - b.completed!)
  const present = new Map<string, { readonly value: Value; readonly put: Operation }>()
  let next = 0
  for (const read of acknowledged) {
    const { finds = [], findsAll } = valueEffectsOf(specification, read) ?? {}
    if (!findsAll) continue
    for (; byCompletion[next]!.completed! < read.invoked; next += 1) {
      const put = byCompletion[next]!
      for (const value of valueEffectsOf(specification, put)?.puts ?? [])
        if (!removable.has(valueKey(value))) present.set(valueKey(value), { value, put })
    }
    const found = new Set(finds.map(valueKey))
    const [first, ...rest] = [...present].flatMap(([key, entry]) => (found.has(key) ? [] : [entry]))
    if (first === undefined) continue
    const name = operationNamer(specification)
    const others = rest.map(({ value }) => value)
    return { type: 'missing', operation: name(read), value: first.value, put: name(first.put), others }
  }
  return undefined
}
