/**
 * Decides which steps of a run are alike, and which must be shown in any case (see `repeated-rounds.ts`).
 *
 * The *shape* of a step is all that it does, without its data. Data are numbers, the digits of names such as `server2`,
 * and the strings that the configuration or a client's operation supplied. Any other string is a word of the model, such
 * as a message type or a status, and counts. So do booleans, the signs of numbers, and whether a number rises or falls.
 */
import type { StateChange } from '../trace.js'
import { referencedSteps } from './calls.js'
import type { ShapedRow } from './repeated-rounds.js'
import type { StepRow } from './rows.js'
import { isForged, type Scene } from './scene.js'

type Change = Omit<StateChange, 'node'>

/** The events that need no fault, and recover from none. */
const ORDINARY_EVENTS = ['deliver', 'invoke', 'timeout', 'tick', 'proceed']
const SOURCE_LOCATION = /\S+\.[cm]?[jt]sx?:\d+/g

/** The strings among the values of `json`, at any depth. */
function stringsIn(json: unknown): string[] {
  if (typeof json === 'string') return [json]
  return typeof json === 'object' && json !== null ? Object.values(json).flatMap(stringsIn) : []
}

export class Shapes {
  readonly #data: ReadonlySet<string>

  /** The names of operations are words, even where the configuration lists them. */
  constructor({ trace, operations }: Scene) {
    const calls = [...operations.values()].map(({ call }) => call)
    const supplied = stringsIn([trace.config.value, calls.map(({ key, value }) => [key, value])])
    const names = new Set(calls.map(({ f }) => f))
    this.#data = new Set(supplied.filter((text) => !names.has(text)))
  }

  /** A collection has the shapes of its members, in any order and number. */
  of(json: unknown): string {
    if (typeof json === 'string') return this.#data.has(json) ? '"#"' : JSON.stringify(json.replace(/\d+/g, '#'))
    if (typeof json === 'number') return json === 0 ? '0' : json > 0 ? '+' : '-'
    if (typeof json !== 'object' || json === null) return String(json)
    // The status of an HTTP response says how the request ended.
    const members = Array.isArray(json)
      ? json.map((member) => this.of(member))
      : Object.entries(json).map(
          ([key, value]) => `${this.of(key)}:${key === 'status' && typeof value === 'number' ? value : this.of(value)}`,
        )
    return `[${[...new Set(members)].sort()}]`
  }

  ofChanges(changes: readonly Change[]): string {
    const directionOf = ({ before, after }: Change): number | undefined =>
      typeof before === 'number' && typeof after === 'number' ? after - before : undefined
    return this.of(changes.map((change) => ({ ...change, direction: directionOf(change) })))
  }
}

export function shapedRows(scene: Scene, rows: readonly StepRow[]): (StepRow & ShapedRow)[] {
  const [shapes, kept] = [new Shapes(scene), keptSteps(scene)]
  return rows.map((row) => {
    const { step, call, first, last } = row
    const { changes, observed, time: _time, ...rest } = step
    // Two lines of the source are two different things to do, although they differ only in a number.
    const locations = [
      scene.trace.code?.steps[last - 1]?.location,
      JSON.stringify([step.details, call]).match(SOURCE_LOCATION),
    ]
    // A message that never arrives may be the cause, unless every round leaves one like it.
    const undelivered = step.sent.filter(({ id }) => scene.flights.get(id)?.end === undefined)
    const parts = [
      shapes.of({ ...rest, call, undelivered }),
      shapes.ofChanges(changes),
      shapes.ofChanges(observed),
      locations,
    ]
    const isKept = Array.from({ length: last - first + 1 }, (_, i) => first + i).some((number) => kept.has(number))
    return { ...row, shape: JSON.stringify(parts), isKept }
  })
}

/** The cited steps, the faults and their effects, and the steps that sent the messages of those. */
function keptSteps(scene: Scene): Set<number> {
  const { trace, flights } = scene
  const kept = new Set([...referencedSteps(scene), ...scene.noted])
  for (const [index, { event, message = '', swallowed, lost }] of trace.steps.entries()) {
    const flight = flights.get(message)
    const original = flight?.original ?? flight
    const isRepeated = (original?.firstArrival ?? Infinity) <= index
    const isDisturbed = swallowed !== undefined || lost.length > 0 || flight?.late || isForged(scene, message)
    // The first of the messages that one crash loses stands for the others.
    const isFurtherDrop = event.type === 'drop' && trace.steps[index - 1]?.event.type === 'drop'
    if (isFurtherDrop && !kept.has(index + 1)) continue
    if (!ORDINARY_EVENTS.includes(event.type) || isRepeated || isDisturbed) kept.add(index + 1)
    if (original !== undefined && kept.has(index + 1)) kept.add(original.sentAt).add(original.firstArrival ?? 0)
  }
  return kept
}
