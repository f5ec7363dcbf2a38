/**
 * The differences between the two kinds of model, as data. A plain machine runs as a protocol of one node
 * (`machine/as-protocol.ts`), whose definition carries its kind, so the code that runs it never asks which it has.
 */

import type { ModelError } from '../base/errors.js'
import type { Json } from '../base/json.js'
import type { ScheduledEvent } from '../base/scheduled-event.js'
import { locateHandler } from '../protocol/handler-location.js'
import type { AnyFunction, ModelTraits } from '../protocol/model-traits.js'
import type { AnyProtocol } from '../protocol/protocol.js'
import type { State } from '../system/layout.js'
import type { System } from '../system/system.js'
import type { NodeFactory } from '../system/tables.js'
import { citesLocation } from '../user-code/error-location.js'

/** Defined in the bundle of a page, which has no source files and should stay small. */
declare const FAULTLINE_PAGE: true | undefined

interface FailedRun {
  readonly system: System
  readonly states: readonly State[]
  schedule(): ScheduledEvent[]
}

export interface ModelKind extends ModelTraits<AnyProtocol, System>, NodeFactory {
  /** @internal Set with `createNode`. Calls the user's function behind a reaction, without the node's memo. */
  repeatCall?(system: System, reaction: number): unknown
  /** @internal Completes an error that arose in the last state of a run, and returns the error to report. */
  blame(error: ModelError, run: FailedRun): unknown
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
  hasCheapStates: false,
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

export const modelKind = ({ definition }: AnyProtocol): ModelKind =>
  (definition.modelKind as ModelKind | undefined) ?? PROTOCOL_KIND

export const systemKind = ({ cluster }: System): ModelKind => modelKind(cluster.protocol)

export const localJson = (system: System, local: number): Json => systemKind(system).localJson(system, local)
