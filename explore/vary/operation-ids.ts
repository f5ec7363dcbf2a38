/**
 * Finds the ids among the values that operations carry. An id is a value that the model only passes on and compares: with a new
 * one in its place, the same runs occur. So the reference of a payment is one, and an amount or a mode is not. A copy of an operation
 * needs a fresh id, whereas a made-up amount or mode could be illegal.
 *
 * The `key` of an operation is an id by definition. No other name means anything here.
 */
import { type AnyProtocol, canonicalText, catchModelError, ModelError, type Run, toJson } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { Sampler } from '../random/sample/sampler.js'
import { fieldOfPath, mapValues, type OperationValue, type Scalar, valuesIn } from './operation-values.js'
import type { ClientLists } from './workloads.js'

/** A value of the workload field, in a configuration that accepts it. */
export interface WorkloadSample {
  readonly lists: ClientLists
  readonly properties: readonly AnyProperty[]
  /** The configuration with other lists in place of these. */
  configWith(lists: ClientLists): object
}

const RUNS = { count: 6, depth: 150 }
/** A model that routes an id by its hash treats only some new ids like the old ones, so several suffixes are tried. */
const SUFFIXES = ['70271', '70272', '70273', '70274', '70275', '70276', '70277', '70278']
/** Numbers are shifted by a multiple of this, which keeps their remainders by 2 to 8. */
const SHIFT_UNIT = 840

/** Returns the paths at which all samples have ids. */
export function findIdPaths(protocol: AnyProtocol, samples: readonly WorkloadSample[]): Set<string> {
  const values = samples.flatMap(({ lists }) => valuesIn(lists))
  const paths = [...new Set(values.map(({ path }) => path))]
  const keys = paths.filter((path) => fieldOfPath(path) === 'key')
  const names = values.filter(({ value }) => typeof value === 'string')
  const ids = new Set(withLinked(keys, names))
  const probes = samples.map((sample) => new RenamingProbe(protocol, sample))
  for (const path of paths) {
    if (ids.has(path)) continue
    // An id may stand at several paths, which must change together. Two numbers may also be equal by chance.
    const pairs = linkedTo([path], values).flatMap((other) => (other === path ? [] : [[path, other]]))
    const groups = [withLinked([path], values), ...pairs, [path]]
    const distinct = new Map(groups.map((group) => [String(group.toSorted()), group])).values()
    for (const each of distinct.find((group) => probes.every((probe) => probe.accepts(group))) ?? []) ids.add(each)
  }
  return ids
}

/** The paths that have a value in common with one of these. */
function linkedTo(paths: readonly string[], values: readonly OperationValue[]): string[] {
  const own = new Set(values.filter(({ path }) => paths.includes(path)).map(({ value }) => value))
  return [...new Set([...paths, ...values.filter(({ value }) => own.has(value)).map(({ path }) => path)])]
}

function withLinked(paths: readonly string[], values: readonly OperationValue[]): readonly string[] {
  const more = linkedTo(paths, values)
  return more.length === paths.length ? paths : withLinked(more, values)
}

/** Compares a few runs of a sample with those that it has after some of its values were replaced. */
class RenamingProbe {
  readonly #values: readonly OperationValue[]
  readonly #shift: number
  #original: string | undefined

  constructor(
    private readonly protocol: AnyProtocol,
    private readonly sample: WorkloadSample,
  ) {
    this.#values = valuesIn(sample.lists)
    const largest = Math.max(0, ...this.#values.flatMap(({ value }) => (typeof value === 'number' ? value : [])))
    this.#shift = SHIFT_UNIT * Math.ceil((2 * largest + 1) / SHIFT_UNIT)
  }

  /** Whether there are new values for these paths with which the runs stay the same. */
  accepts(paths: readonly string[]): boolean {
    const own = this.#values.filter(({ path }) => paths.includes(path))
    if (own.length === 0) return true
    this.#original ??= this.#behaviourWith(this.sample.lists)
    const suffixes = own.some(({ value }) => typeof value === 'string') ? SUFFIXES : ['']
    return suffixes.some((suffix) => {
      const rename = (value: Scalar): Scalar => (typeof value === 'string' ? value + suffix : value + this.#shift)
      const renamed = mapValues(this.sample.lists, ({ path, value }) => (paths.includes(path) ? rename(value) : value))
      return this.#original !== undefined && this.#behaviourWith(renamed) === this.#original
    })
  }

  /** The steps, states and verdicts of the runs, with any new values changed back. Undefined if the model refuses the lists or throws. */
  #behaviourWith(lists: ClientLists): string | undefined {
    const { properties, configWith } = this.sample
    const runs: string[] = []
    const error = catchModelError(() => {
      const sampler = new Sampler(this.protocol, properties, { config: configWith(lists), checkPurity: false })
      sampler.forEachRun({ seed: 1, start: 0, ...RUNS }, (run) => {
        const failures = properties.map((property) => sampler.judge.failsAt(run, property) ?? null)
        runs.push(canonicalText(toJson([run.schedule(), nodeStatesOf(run), failures])))
        return true
      })
    })
    return error instanceof ModelError ? undefined : this.#restore(runs.join())
  }

  /** New values may be sorted differently in a set or a map, so only the words count, and not their order. */
  #restore(text: string): string {
    const unshift = (digits: string): string =>
      Math.floor(Number(digits) / this.#shift) === 1 ? String(Number(digits) - this.#shift) : digits
    const restored = text.replaceAll(new RegExp(SUFFIXES.join('|'), 'g'), '').replaceAll(/\d+/g, unshift)
    return String(restored.match(/[\p{L}\p{N}-]+/gu)?.sort())
  }
}

const nodeStatesOf = (run: Run): unknown[] => (run as Run<{ nodes: unknown }>).views.map(({ nodes }) => nodes)
