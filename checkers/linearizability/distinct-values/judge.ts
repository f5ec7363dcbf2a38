/** Selects the specialised algorithm, if any, for an object and its history. */
import type { Value } from '../../history/index.js'
import type { EventTable } from '../../history/table.js'
import type { Problem } from '../search/index.js'
import { type Pattern, patternOf, type SequentialSpecification } from '../specifications/index.js'
import {
  columnsOfProblem,
  INSERT,
  type Legality,
  NIL,
  type OperationColumns,
  type OperationNames,
  REMOVE,
} from './columns.js'
import { judgeGrowth } from './growing.js'
import { judgePresence } from './presence.js'
import { judgePriorityQueue } from './priority.js'
import { judgeQueue } from './queue.js'
import { boundsOfZone, judgeRegister } from './register.js'
import { judgeStack } from './stack.js'
import { columnsOfTable, type TableColumns } from './table-columns.js'
import { usesOf } from './uses.js'

const ALGORITHMS = {
  register: 'zones',
  set: 'presence',
  queue: 'queue order',
  stack: 'stack layers',
  'greatest-first': 'priority order',
  'least-first': 'priority order',
} as const

export interface DistinctValuesVerdict {
  readonly algorithm: string
  readonly isLegal: boolean
  /** Indices of the operations suspected of the violation. May be incomplete or empty. */
  readonly suspects: readonly number[]
}

/** Returns `undefined` if no algorithm applies, in which case a search is needed. */
export function judgeDistinctValues<State>(
  specification: SequentialSpecification<State>,
  problem: Problem<State>,
): DistinctValuesVerdict | undefined {
  const pattern = patternOf(specification)
  if (pattern === undefined) return undefined
  if ('add' in pattern) {
    const growth = judgeGrowth(problem, pattern)
    return growth && { algorithm: 'growth', ...growth }
  }
  const { kind } = pattern
  const columns = columnsOfProblem(problem, operationNamesOf(pattern), initialValue(specification, pattern))
  const legality = columns && legalityOf(columns, kind)
  if (!columns || !legality) return undefined
  const suspects = legality.isLegal ? [] : suspectsOf(columns, kind, legality.values)
  return { algorithm: ALGORITHMS[kind], isLegal: legality.isLegal, suspects }
}

export interface ColumnsVerdict {
  readonly algorithm: string
  readonly legality: Legality
  readonly columns: TableColumns
}

/** Columnar variant for very long single-object histories. Also returns `undefined` for a vacuous history. */
export function judgeColumns<State>(
  specification: SequentialSpecification<State>,
  table: EventTable,
): ColumnsVerdict | undefined {
  const pattern = patternOf(specification)
  if (pattern === undefined) return undefined
  const { kind } = pattern
  // Logs are read whole, and priority queues reject non-numbers, so both need operation objects.
  if (kind === 'log' || kind === 'greatest-first' || kind === 'least-first') return undefined
  const columns = columnsOfTable(table, specification, operationNamesOf(pattern), initialValue(specification, pattern))
  if (columns === undefined || !observes(columns)) return undefined
  const legality = kind === 'set' ? judgePresence(columns) : legalityOf(columns, kind)
  return legality && { algorithm: ALGORITHMS[kind], legality, columns }
}

function operationNamesOf(pattern: Pattern): OperationNames {
  if (pattern.kind === 'register') return [pattern.write, undefined, pattern.read]
  return 'add' in pattern ? [pattern.add, 'remove', 'contains'] : [pattern.insert, pattern.remove, pattern.peek]
}

function initialValue<State>({ initial }: SequentialSpecification<State>, { kind }: Pattern): Value {
  return kind === 'register' ? (initial as Value) : null
}

/** An insertion is an observation only if it returned a boolean. */
function observes({ count, role, isEnded, booleanResult }: TableColumns): boolean {
  for (let i = 0; i < count; i += 1) if (isEnded[i] && (role[i] !== INSERT || booleanResult[i] !== NIL)) return true
  return false
}

type Kind = Exclude<Pattern['kind'], 'set' | 'log'>

/**
 * First ignores indeterminate removals. If the result is illegal, retries with those removals taking every value that
 * no other operation removed. The second pass allows too much, so a history that is legal only there is left to the
 * search, unless it is that of a queue, whose order has been replayed.
 */
function legalityOf(columns: OperationColumns, kind: Kind): Legality | undefined {
  if (kind === 'register') return judgeRegister(columns)
  const { count, role, isEnded, first, end } = columns
  const strict = judgeCollection(columns, kind, end)
  if (strict?.isLegal !== false) return strict
  const unfinished = role.findIndex((what, i) => i < count && what === REMOVE && !isEnded[i])
  if (unfinished === -1) return strict
  const lenient = judgeCollection(columns, kind, first[unfinished]!)
  return lenient?.isLegal && kind !== 'queue' ? undefined : lenient
}

function judgeCollection(columns: OperationColumns, kind: Kind, absent: number): Legality | undefined {
  const uses = usesOf(columns, absent)
  if (uses === undefined || 'isLegal' in uses) return uses
  if (kind === 'queue') return judgeQueue(columns, uses)
  if (kind === 'stack') return judgeStack(uses)
  const sign = kind === 'greatest-first' ? 1 : -1
  return judgePriorityQueue(uses, (id) => sign * Number(columns.valueAt(id)))
}

function suspectsOf(columns: OperationColumns, kind: Kind, values: readonly number[]): readonly number[] {
  const byValue = new Map(values.map((id): [number, number[]] => [id, []]))
  for (let i = 0; i < columns.count; i += 1) byValue.get(columns.value[i]!)?.push(i)
  return [...byValue.values()].flatMap((all) => (kind === 'register' ? boundsOfZone(columns, all) : all))
}
