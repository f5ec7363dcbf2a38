/**
 * The differences between the two kinds of model, as data. A plain machine runs as a protocol of one node
 * (`machine/as-protocol.ts`), whose definition carries its kind, so the code that runs it never asks which it has.
 */
import type { ModelError } from './errors.js'
import { citesLocation } from './guards/error-location.js'
import type { GuardedModel } from './guards/model-guards.js'
import { locateHandler } from './handler-location.js'
import type { AnyProtocol } from './protocol.js'
import type { Run } from './run.js'
import type { NativeNode } from './system/native-node.js'
import type { System } from './system/system.js'
import type { Json } from './value/json.js'

/** Defined in the bundle of a page, which has no source files and should stay small. */
declare const FAULTLINE_PAGE: true | undefined

export type AnyFunction = (...args: never[]) => unknown

export interface ModelKind {
  readonly terms: ModelTerms
  /** Whether fault budgets apply. A machine has no faults other than its own actions. */
  readonly hasFaults: boolean
  /** Whether messages in flight are part of the state. Those of a machine only stand for its actions. */
  readonly hasNetwork: boolean
  /** Whether a suite can declare planted bugs and remedies. */
  readonly hasVariants: boolean
  /** Whether the alternatives of a step have labels. Otherwise they are identified by the state that they lead to. */
  readonly labelsAlternatives: boolean
  /** Whether a trace stores each state whole, which preserves the order of its sets, or only the changes. */
  readonly recordsWholeStates: boolean
  /** @internal Whether the user's properties get the protocol's view. Those of a machine get its variables. */
  readonly exposesView: boolean
  /** The fields that identify the kind in a trace. */
  readonly traceTag: { readonly machine?: true }
  /** @internal The protocol or the machine, as its author declared it. */
  declaredModel(protocol: AnyProtocol): GuardedModel
  /** Number of steps at the start of a run that only choose an initial state. Traces omit them. */
  setupSteps(system: System): number
  /** A node's local state as JSON; for a machine, its variables by name. */
  localJson(system: System, local: number): Json
  /** @internal Set if the model computes its own steps. It is called before the system has any table. */
  createNode?(system: System): NativeNode
  /** @internal Set with `createNode`. Calls the user's function behind a message, without the node's memo. */
  repeatCall?(system: System, local: number, message: unknown): unknown
  /** The names of the global variables. A protocol has none. */
  variables(system: System): string[]
  /** @internal Completes an error that arose in the last state of a run, and returns the error to report. */
  blame(error: ModelError, run: Run): unknown
  /** The user's functions by their coverage names: `server.receive.vote`, `server.init`, `rules.majority`. */
  functions(protocol: AnyProtocol, config: object): Map<string, AnyFunction>
}

/** The wording of reports and errors. */
export interface ModelTerms {
  readonly kind: string
  /** As in "the model has changed". */
  readonly model: string
  /** As in "every step behaved as recorded". */
  readonly step: string
  readonly handlers: string
  /** As in "all 4 ran". */
  readonly ran: string
  /** As in "3 of 4 ran". Random runs skip the actions of a machine that change nothing. */
  readonly hadEffect: string
  /** Describes each way in which a random run can end. */
  readonly runEnds: Readonly<Record<string, string>>
  /** The reason for a verdict on runs of length 0. */
  readonly noStep: string
  /** The reason for a vacuous pass of a property that reads only the given parts of the state. */
  unchanged(parts: readonly string[]): string
}

export const PROTOCOL_KIND: ModelKind = {
  terms: {
    kind: 'protocol',
    model: 'model',
    step: 'step',
    handlers: 'handlers',
    ran: 'ran',
    hadEffect: 'ran',
    runEnds: {
      rest: 'became quiescent',
      stuck: 'deadlocked',
      faultsLeft: 'ended where only faults were possible',
      depth: 'reached the depth limit',
    },
    noStep:
      'no run took a step, since nothing can happen at the start (no message to deliver, no timer, no client operation)',
    unchanged: (parts) => `nothing that it reads (${parts.join(', ')}) ever changed`,
  },
  hasFaults: true,
  hasNetwork: true,
  hasVariants: true,
  labelsAlternatives: true,
  recordsWholeStates: false,
  exposesView: true,
  traceTag: {},
  declaredModel: (protocol) => protocol,
  setupSteps: () => 0,
  localJson: ({ locals }, local) => locals.jsonOf(local),
  variables: () => [],
  blame(error, { system }) {
    const location =
      typeof FAULTLINE_PAGE === 'undefined' && !citesLocation(error)
        ? locateHandler(system.cluster.protocol, error.place)
        : undefined
    if (location !== undefined) error.handlerLocation = location
    return error
  },
  functions({ definition: { roles, rules = {} } }) {
    const found = new Map<string, AnyFunction>()
    const add = (name: string, value: unknown) => {
      if (typeof value === 'function') found.set(name, value as AnyFunction)
    }
    for (const [role, { definition }] of Object.entries(roles)) {
      add(`${role}.init`, definition.init)
      for (const table of ['invoke', 'receive', 'timeout'] as const)
        for (const [name, handler] of Object.entries(definition[table] ?? {})) add(`${role}.${table}.${name}`, handler)
      add(`${role}.recover`, definition.recover)
    }
    for (const [name, rule] of Object.entries(rules)) add(`rules.${name}`, rule)
    return found
  },
}

export const modelKind = ({ definition }: AnyProtocol): ModelKind => definition.modelKind ?? PROTOCOL_KIND

export const systemKind = ({ cluster }: System): ModelKind => modelKind(cluster.protocol)

export const localJson = (system: System, local: number): Json => systemKind(system).localJson(system, local)
