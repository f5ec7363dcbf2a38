/**
 * Finds the state fields that properties read in a few random runs. The judge's own tracking does not serve here: it sees whole
 * nodes, and not what an observer has read on a property's behalf.
 */

import { isRecord, Record } from 'immutable'
import { Judge, Schedules } from '../../explore/index.js'
import { drawValues } from '../../kernel/draws/index.js'
import { type AnyProtocol, type Run, System, viewOf } from '../../kernel/index.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { IN_FLIGHT } from './contract-fields.js'

type View = ReturnType<typeof viewOf>
type Callback = (...args: never[]) => unknown
/** Fields as `role.field`, and the reads of each observer that was consulted. */
type Reads = Set<string | Reads>

const RUNS = 3
const DEPTH = 80
/** Neighbouring states differ little, so only some are shown to the properties. */
const STRIDE = 4

class ReadTracker {
  /** The role of each class of node states. */
  readonly roles = new Map<object, string>()
  readonly #observers = new Map<string, Reads>()
  #current: Reads | undefined

  noteRead(state: object, field: string): void {
    const role = this.roles.get(Object.getPrototypeOf(state))
    if (role !== undefined) this.#current?.add(`${role}.${field}`)
  }

  /** Returns a function that behaves like `callback`, and adds what it reads to `reads`. */
  tracking<F extends Callback>(reads: Reads, callback: F): F {
    return ((...args: never[]) => {
      const outer = this.#current
      this.#current = reads
      try {
        return callback(...args.map((each) => (isView(each) ? (this.#watch(each, reads) as never) : each)))
      } finally {
        this.#current = outer
      }
    }) as F
  }

  withTrackedObservers(protocol: AnyProtocol): AnyProtocol {
    const observers = Object.entries(protocol.definition.observers ?? {}).map(([name, observer]) => {
      const reads: Reads = new Set()
      this.#observers.set(name, reads)
      return [name, { ...observer, observe: this.tracking(reads, observer.observe) }]
    })
    return { ...protocol, definition: { ...protocol.definition, observers: Object.fromEntries(observers) } }
  }

  #watch(view: View, reads: Reads): View {
    const observers = new Proxy(view.observers, {
      get: (target, name: string) => {
        reads.add(this.#observers.get(name)!)
        return Reflect.get(target, name)
      },
    })
    const inFlight = () => {
      reads.add(IN_FLIGHT)
      return view.inFlight
    }
    return Object.create(view, { observers: { value: observers }, inFlight: { get: inFlight } })
  }
}

const isView = (value: unknown): value is View => typeof value === 'object' && value !== null && 'stateOf' in value

const flatten = (reads: Reads): string[] =>
  [...reads].flatMap((each) => (typeof each === 'string' ? each : flatten(each)))

function evaluate(property: AnyProperty, run: Run, judge: Judge, track: <F extends Callback>(callback: F) => F): void {
  if ('step' in property) {
    const { step } = property
    const tracked = step.form === 'refinement' ? { map: track(step.map) } : { holds: track(step.holds) }
    judge.failsAt(run, { ...property, step: { ...step, ...tracked } as typeof step })
    return
  }
  // A checker of histories reads no state.
  if (!('holds' in property)) return
  const predicates = [property.holds, ...('from' in property && property.from !== null ? [property.from] : [])]
  for (const [i, state] of run.states.entries())
    if (i % STRIDE === 0 || i === run.length)
      for (const predicate of predicates) track(predicate)(viewOf(run.system, state) as never)
}

/** For each property that is no lemma, the fields that it reads. The result is a lower bound, since it comes from sampled runs. */
export function fieldsReadByContract(suite: Suite): Map<string, string[]> {
  const tracker = new ReadTracker()
  const protocol = tracker.withTrackedObservers(suite.protocol)
  const reads = new Map<string, Reads>()
  // Every access to a field of a Record goes through this method.
  const prototype = Record.prototype as { get(this: object, field: string, fallback: unknown): unknown }
  const { get } = prototype
  prototype.get = function (field, fallback) {
    tracker.noteRead(this, field)
    return get.call(this, field, fallback)
  }
  try {
    for (const config of Object.keys(protocol.definition.configs)) {
      const contract = propertiesFor(suite, config).filter(({ lemma }) => !lemma)
      if (config !== 'general' && contract.every(({ name }) => reads.has(name))) continue
      const system = new System(protocol, { config })
      const judge = new Judge(system)
      for (const [role, [state]] of Object.entries(viewOf(system, system.initial).nodes))
        if (isRecord(state)) tracker.roles.set(Object.getPrototypeOf(state), role)
      const runs = drawValues(new Schedules(() => system, DEPTH), { seed: 1, count: RUNS })
      for (const property of contract) {
        const own = reads.get(property.name) ?? new Set()
        reads.set(property.name, own)
        for (const run of runs) evaluate(property, run, judge, (callback) => tracker.tracking(own, callback))
      }
    }
  } finally {
    prototype.get = get
  }
  return new Map([...reads].map(([name, own]) => [name, [...new Set(flatten(own))].sort()]))
}
