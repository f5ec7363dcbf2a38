/**
 * Long workloads that are made of whole copies of a sample. The lists of a sample often have rules that only their author knows: a
 * release follows its acquire, a consumer needs its producer, and an id is used once. A copy keeps all of them, since it has every
 * list of the sample, in order, with ids of its own.
 *
 * The clients form *teams*, with one client for each list of the sample. A team performs its copies one after another.
 */
import { smallerIntegers } from './fields.js'
import { isDeepEqual } from './json-values.js'
import { freshName } from './long-lists.js'
import { mapTargets, mapValues, type OperationValue, type Scalar, valuesIn } from './operation-values.js'
import type { ClientLists } from './workloads.js'

/** The copies that one team performs. */
type Team = readonly ClientLists[]

export interface Repetition {
  readonly copies: number
  /** At most `copies`. */
  readonly teams: number
  /** Whether all copies keep those ids that the samples show to be reusable. */
  readonly sharesIds: boolean
  /** Moves a team's operation to other nodes. Default: it stays. */
  readonly retarget?: (at: unknown, team: number) => unknown
}

const joinTeams = (teams: readonly Team[]): ClientLists =>
  teams.flatMap((copies) => copies[0]!.map((_, client) => copies.flatMap((copy) => copy[client]!)))

/** The values that one kind of operation has more than once at the same path. */
function repeatedAmong(values: readonly OperationValue[]): OperationValue[] {
  const uses = Map.groupBy(values, (each) => JSON.stringify(each))
  return [...uses.values()].flatMap((same) => same[1] ?? [])
}

export class WholeLists {
  /** The paths at which every kind of operation has repeated an id in some sample. The model is known to allow that. */
  readonly #reusable: ReadonlySet<string>

  /** `idPaths` say which values of an operation are ids (see `operation-ids.ts`). */
  constructor(
    private readonly samples: readonly ClientLists[],
    readonly idPaths: ReadonlySet<string>,
  ) {
    const ids = samples.map((sample) => this.#idsIn(sample))
    const repeated = ids.flatMap(repeatedAmong)
    const isRepeated = ({ kind, path }: OperationValue): boolean =>
      repeated.some((each) => each.kind === kind && each.path === path)
    this.#reusable = idPaths.difference(new Set(ids.flat().flatMap((each) => (isRepeated(each) ? [] : each.path))))
  }

  repeat(sample: ClientLists, { copies, teams, sharesIds, retarget }: Repetition): ClientLists {
    const ids = this.#idsIn(sample)
    const renamed = sharesIds ? this.#uniqueIdsOf(sample) : new Set(ids.map(({ value }) => value))
    const used = new Set<unknown>(valuesIn(sample).map(({ value }) => value))
    const numbers = ids.map(({ value }) => value).filter((value) => typeof value === 'number')
    // Numbers move together, so those that were equal or ordered still are.
    const span = Math.max(...numbers) - Math.min(...numbers) + 1
    const copyAt = (index: number): ClientLists => {
      const fresh = (id: Scalar): Scalar => (typeof id === 'number' ? id + index * span : freshName(id, used))
      const names = new Map([...renamed].map((id) => [id, index === 0 ? id : fresh(id)]))
      const copy = mapValues(sample, ({ path, value }) => (this.idPaths.has(path) ? names.get(value) : value) ?? value)
      return retarget ? mapTargets(copy, (at) => retarget(at, index % teams)) : copy
    }
    const all = Array.from({ length: copies }, (_, index) => copyAt(index))
    return joinTeams([...Map.groupBy(all, (_, index) => index % teams).values()])
  }

  /** Whether the workload is made of whole copies of one sample. The nodes that its operations go to may differ. */
  includes(lists: ClientLists): boolean {
    return this.#split(lists) !== undefined
  }

  /** The paths at which the workload repeats an id, although the samples do not. */
  reusedPathsIn(lists: ClientLists): string[] {
    const unique = this.#idsIn(lists).filter(({ path }) => !this.#reusable.has(path))
    return [...new Set(repeatedAmong(unique).map(({ path }) => path))]
  }

  /** Smaller workloads that are still made of whole copies, from the smallest. There are none if this one is not. */
  smallerThan(lists: ClientLists): ClientLists[] {
    const teams = this.#split(lists) ?? []
    const shorter = (copies: Team): Team[] => [
      ...smallerIntegers(copies.length, 1).map((length) => copies.slice(0, length)),
      ...(copies.length > 1 ? [copies.slice(1)] : []),
    ]
    return [
      ...(teams.length > 1 ? [...teams.map((_, i) => teams.toSpliced(i, 1)), [teams.flat()]] : []),
      ...teams.flatMap((copies, i) => shorter(copies).map((fewer) => teams.with(i, fewer))),
    ].map(joinTeams)
  }

  #idsIn(lists: ClientLists): OperationValue[] {
    return valuesIn(lists).filter(({ path }) => this.idPaths.has(path))
  }

  /** The ids of the sample that no two copies may share. */
  #uniqueIdsOf(sample: ClientLists): Set<Scalar> {
    return new Set(this.#idsIn(sample).flatMap(({ path, value }) => (this.#reusable.has(path) ? [] : value)))
  }

  #split(lists: ClientLists): Team[] | undefined {
    return this.samples
      .values()
      .map((sample) => this.#splitBy(sample, lists))
      .find((teams) => teams !== undefined)
  }

  #splitBy(sample: ClientLists, lists: ClientLists): Team[] | undefined {
    const size = sample.flat().length
    if (size === 0) return isDeepEqual(sample, lists) ? [[sample]] : undefined
    if (lists.length === 0 || lists.length % sample.length > 0) return undefined
    const teams = Array.from({ length: lists.length / sample.length }, (_, team) => {
      const own = lists.slice(team * sample.length, (team + 1) * sample.length)
      const copyAt = (index: number): ClientLists =>
        sample.map(({ length }, client) => own[client]!.slice(index * length, (index + 1) * length))
      return Array.from({ length: Math.max(1, Math.ceil(own.flat().length / size)) }, (_, index) => copyAt(index))
    })
    const renamings = teams.flat().map((copy) => this.#renamingOf(sample, copy))
    if (renamings.includes(undefined) || !isDeepEqual(joinTeams(teams), lists)) return undefined
    const unique = [...this.#uniqueIdsOf(sample)]
    const fresh = renamings.flatMap((names) => unique.map((id) => names!.get(id)))
    return new Set(fresh).size === fresh.length ? teams : undefined
  }

  /** The id that `copy` has in place of each one of the sample. Undefined if it differs in any other way. */
  #renamingOf(sample: ClientLists, copy: ClientLists): Map<Scalar, Scalar> | undefined {
    const shapeOf = (lists: ClientLists): ClientLists =>
      mapTargets(
        mapValues(lists, ({ path, value }) => (this.idPaths.has(path) ? typeof value : value)),
        () => null,
      )
    if (!isDeepEqual(shapeOf(sample), shapeOf(copy))) return undefined
    const ids = this.#idsIn(copy)
    const pairs = this.#idsIn(sample).map(({ value }, i) => [value, ids[i]!.value] as const)
    const names = new Map(pairs)
    const isOneToOne =
      pairs.every(([id, name]) => names.get(id) === name) && new Set(names.values()).size === names.size
    const numbers = [...this.#uniqueIdsOf(sample)].filter((id) => typeof id === 'number')
    const keepsOrder = numbers.every((a) => numbers.every((b) => a >= b || names.get(a)! < names.get(b)!))
    return isOneToOne && keepsOrder ? names : undefined
  }
}
