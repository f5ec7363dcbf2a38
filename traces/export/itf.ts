/**
 * Exports a trace in the Informal Trace Format, with one variable per node and one per piece of cluster state. The
 * format has no transitions, so each event goes into the `#meta` of the state that it leads to.
 * Source: apalache-mc.org/docs/adr/015adr-trace.html.
 */
import type { Json } from '../../kernel/index.js'
import { type Itf, type ItfTrace, toItf } from '../itf/index.js'
import type { MachineTraceFile } from '../machine/machine-trace.js'
import { type Scene, sceneOf } from '../render/scene.js'
import { rowPhrases } from '../render/words/event.js'
import { WidthLimit } from '../render/words/width-limit.js'
import { nodeStates } from '../states.js'
import type { Trace, TraceStep } from '../trace.js'
import { ClusterStates } from './cluster-states.js'
import { ExportError, type Exported } from './formats.js'
import { hasObserved, lossPhrases, titleOf } from './losses.js'

const ACTION_WIDTH_MAX = 64

/** Maximum output length in characters, safely below the engine's limit for a string. */
const LENGTH_MAX = 2 ** 28

type Meta = Readonly<Record<string, unknown>>

/**
 * Exports a protocol trace. Every state is written in full; time is linear in the output size. Throws `ExportError` if
 * the output would be too long.
 */
export function toItfTrace(trace: Trace): Exported {
  const scene = sceneOf(trace)
  const cluster = new ClusterStates(trace)
  const names = variableNames(trace, Object.keys(cluster.values()))
  const ids = trace.nodes.map(({ id }) => id)
  const cache = new NodeStateCache(ids)
  const states: string[] = []
  let [index, length] = [0, 0]
  for (const nodes of nodeStates(trace)) {
    const step = trace.steps[index - 1]
    if (step !== undefined) cluster.take(step)
    const values = [...ids.map((id) => cache.stateOf(id, nodes.get(id)!)), ...Object.values(cluster.values())]
    const state = stateText(metaOf(scene, index, step), names, values)
    length += state.length
    if (length > LENGTH_MAX)
      throw new ExportError(
        `expected states that take ${LENGTH_MAX / 2 ** 20} MB at most, got more by step ${index} of ${trace.steps.length}`,
      )
    states.push(state)
    index += 1
  }
  const losses = lossPhrases([
    [hasObserved(trace), 'observer states'],
    [trace.clients.length > 0, 'client responses as variables: they are in the #meta of each state'],
    ...valueLosses([...trace.nodes.map(({ initial }) => initial), trace.steps as unknown as Json]),
    [true, 'minimality and fault budgets: it cannot be replayed'],
  ])
  const { protocol, variant, property, why, config, lasso } = trace
  const source = variant === null ? protocol : `${protocol}/${variant}`
  const meta: Meta = {
    ...FORMAT,
    source,
    description: titleOf(trace),
    property,
    config: config.value,
    why,
    lost: losses,
  }
  return { text: textOf(meta, names, states, loopOf(lasso, trace.steps.length)), losses }
}

/** Returns the `#meta` of a state: the event that led to it, as text and as data. */
function metaOf(scene: Scene, index: number, step: TraceStep | undefined): Meta {
  if (step === undefined) return { index }
  const words = rowPhrases(scene, { first: index, last: index, step }, new WidthLimit(ACTION_WIDTH_MAX))
  const action = words.map(({ text }) => text).join('; ')
  return { index, action, event: step.event, ...(step.client.length === 0 ? {} : { client: step.client }) }
}

class NodeStateCache {
  private readonly last: Map<string, { readonly state: Json | undefined; readonly itf: Itf }>

  constructor(ids: readonly string[]) {
    this.last = new Map(ids.map((id) => [id, { state: undefined, itf: false }]))
  }

  stateOf(id: string, state: Json): Itf {
    const last = this.last.get(id)
    if (last?.state === state) return last.itf
    const itf = toItf(state)
    this.last.set(id, { state, itf })
    return itf
  }
}

export function machineToItf({ machine, property, steps, why, config, lasso }: MachineTraceFile): Exported {
  const names = Object.keys(steps[0]?.state ?? {})
  const states = steps.map(({ action, state }, index) =>
    stateText(
      action === null ? { index } : { index, action },
      names,
      names.map((name) => toItf(state[name] ?? null)),
    ),
  )
  const losses = lossPhrases([
    ...valueLosses(steps.map(({ state }) => state)),
    [true, 'origin and minimality: it cannot be replayed'],
  ])
  const description = `${machine} violates “${property.name}” (${property.kind})`
  const meta: Meta = { ...FORMAT, source: machine, description, property, config: config.value, why, lost: losses }
  return { text: textOf(meta, names, states, loopOf(lasso, steps.length - 1)), losses }
}

const FORMAT: Meta = { format: 'ITF', 'format-description': 'https://apalache-mc.org/docs/adr/015adr-trace.html' }

/**
 * ITF's `loop` is the first state that recurs: the one after the lasso's start, or the last one if the run stutters.
 */
const loopOf = (lasso: { readonly start: number } | undefined, last: number): number | undefined =>
  lasso === undefined ? undefined : Math.min(lasso.start + 1, last)

/** Nodes keep their names, unless a name starts with # or collides with a built-in variable. */
function variableNames({ nodes }: Trace, own: readonly string[]): readonly string[] {
  const taken = new Set(own)
  const ids = nodes.map(({ id }) => {
    let name = id.startsWith('#') || id === '' ? `node ${id}` : id
    while (taken.has(name)) name = `${name}'`
    taken.add(name)
    return name
  })
  return [...ids, ...own]
}

function valueLosses(values: readonly Json[]): [boolean, string][] {
  const has = { marked: false, nothing: false, fraction: false }
  const visit = (value: Json): void => {
    if (value === null) has.nothing = true
    else if (typeof value === 'number') has.fraction ||= !Number.isInteger(value)
    else if (Array.isArray(value)) for (const each of value as readonly Json[]) visit(each)
    else if (typeof value === 'object') {
      has.marked ||= Object.keys(value).some((field) => field.startsWith('#'))
      for (const each of Object.values(value)) visit(each)
    }
  }
  for (const value of values) visit(value)
  return [
    [has.marked, 'the type of records with a field that begins with #: they become maps'],
    [has.nothing, 'the difference between null and the empty tuple, which represents it'],
    [has.fraction, 'non-integer numbers, which ITF lacks: they become #unserializable'],
  ]
}

/** The Rust crate `itf` accepts only strings in additional fields of `#meta`, so structured ones become JSON text. */
const withTextFields = (meta: Meta): Meta =>
  Object.fromEntries(
    Object.entries(meta).map(([name, value]) => [name, typeof value === 'object' ? JSON.stringify(value) : value]),
  )

const stateText = (about: Meta, names: readonly string[], values: readonly Itf[]): string =>
  JSON.stringify({ '#meta': withTextFields(about), ...Object.fromEntries(names.map((name, i) => [name, values[i]!])) })

/** Writes one state per line. Ends with a newline. */
function textOf(meta: Meta, names: readonly string[], states: readonly string[], loop: number | undefined): string {
  const fields = [
    `  "#meta": ${JSON.stringify(withTextFields(meta))}`,
    `  "vars": ${JSON.stringify(names satisfies ItfTrace['vars'])}`,
    `  "states": [\n${states.map((state) => `    ${state}`).join(',\n')}\n  ]`,
    ...(loop === undefined ? [] : [`  "loop": ${loop}`]),
  ]
  return `{\n${fields.join(',\n')}\n}\n`
}
