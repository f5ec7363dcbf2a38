/** Validates the shape of stepper requests, which come from pages and over the network. */
import { EVENT_TYPES, type EventDefinition, eventDefinitionOf } from '../../../kernel/base/events/index.js'
import { isRecord } from '../../../kernel/base/index.js'
import { BUDGETS, type Json, type ScheduledEvent } from '../../../kernel/index.js'
import { TIME_MAX } from '../../../kernel/system/time/index.js'
import type { StepperGoal, StepperSetting } from '../../../traces/report/index.js'

/** An invalid request. The message is meant for its sender. */
export class StepperRequestError extends Error {
  override readonly name = 'StepperRequestError'
}

const PATH_LENGTH_MAX = 100_000

type FieldKind = 'a name' | 'a whole number' | 'a value' | 'lists of names' | 'an operation'

/** The required fields of an event besides `type`, by kind of operand. */
const FIELDS: Readonly<Record<EventDefinition['of'], Readonly<Record<string, FieldKind>>>> = {
  message: { from: 'a name', to: 'a name', message: 'a value' },
  lie: { from: 'a name', to: 'a name', message: 'a value' },
  timer: { node: 'a name', timer: 'a name' },
  request: { client: 'a name', node: 'a name', operation: 'an operation' },
  client: { client: 'a name' },
  node: { node: 'a name' },
  jump: { node: 'a name', by: 'a whole number' },
  split: { groups: 'lists of names' },
  nothing: {},
}

const isNames = (value: unknown): boolean =>
  Array.isArray(value) && value.every((group) => Array.isArray(group) && group.every((id) => typeof id === 'string'))

const VALIDATORS: Readonly<Record<FieldKind, (value: unknown) => boolean>> = {
  'a name': (value) => typeof value === 'string',
  'a whole number': (value) => Number.isInteger(value),
  'a value': (value) => value !== undefined,
  'lists of names': isNames,
  'an operation': (value) => isRecord(value) && typeof value.f === 'string',
}

/** Throws `StepperRequestError` unless the value is a well-formed schedule. Its events need not be enabled. */
export function expectPath(value: unknown): readonly ScheduledEvent[] {
  if (!Array.isArray(value)) throw new StepperRequestError(`expected a list of events as path, got ${excerpt(value)}`)
  if (value.length > PATH_LENGTH_MAX)
    throw new StepperRequestError(`expected at most ${PATH_LENGTH_MAX} events in the path, got ${value.length}`)
  for (const [i, event] of value.entries()) expectEvent(event, `path[${i}]`)
  return value as readonly ScheduledEvent[]
}

function expectEvent(event: unknown, location: string): void {
  if (!isRecord(event)) throw new StepperRequestError(`expected an event as ${location}, got ${excerpt(event)}`)
  const kind = eventDefinitionOf(event as ScheduledEvent)
  if (kind === undefined)
    throw new StepperRequestError(
      `expected a type of event (${EVENT_TYPES.join(', ')}) as ${location}.type, got ${excerpt(event.type)}`,
    )
  for (const [field, what] of Object.entries(FIELDS[kind.of]))
    if (!VALIDATORS[what](event[field]))
      throw new StepperRequestError(`expected ${what} as ${location}.${field}, got ${excerpt(event[field])}`)
  if (event.type === 'tick' && event.by !== undefined) expectInteger(event.by, `${location}.by`, 1, TIME_MAX)
  if (event.choice !== undefined && typeof event.choice !== 'string')
    throw new StepperRequestError(`expected a name as ${location}.choice, got ${excerpt(event.choice)}`)
}

/** Throws `StepperRequestError` unless the value is a well-formed setting. Its names are not resolved here. */
export function expectSetting(value: unknown): StepperSetting {
  if (!isRecord(value)) throw new StepperRequestError(`expected an object as setting, got ${excerpt(value)}`)
  const { variant, config, madeFrom, faults, workload, stream, clock, property } = value
  if (variant !== null && typeof variant !== 'string')
    throw new StepperRequestError(`expected the name of a variant or null as setting.variant, got ${excerpt(variant)}`)
  if (typeof config !== 'string' && !isRecord(config))
    throw new StepperRequestError(`expected a name or an object as setting.config, got ${excerpt(config)}`)
  if (madeFrom !== undefined && typeof madeFrom !== 'string')
    throw new StepperRequestError(`expected the name of a configuration as setting.madeFrom, got ${excerpt(madeFrom)}`)
  if (property !== null && typeof property !== 'string')
    throw new StepperRequestError(
      `expected the name of a property or null as setting.property, got ${excerpt(property)}`,
    )
  if (workload !== undefined && !(Array.isArray(workload) && workload.every(Array.isArray)))
    throw new StepperRequestError(
      `expected a list of operations for each client as setting.workload, got ${excerpt(workload)}`,
    )
  if (stream !== undefined && !(Number.isInteger(stream) && (stream as number) > 0))
    throw new StepperRequestError(`expected a positive integer as setting.stream, got ${excerpt(stream)}`)
  if (faults !== undefined) expectFaults(faults)
  if (clock !== undefined) expectClock(clock)
  return value as unknown as StepperSetting
}

function expectClock(clock: unknown): void {
  const { lastTick, leaps = [] } = isRecord(clock) ? clock : {}
  expectInteger(lastTick, 'setting.clock.lastTick', 0, TIME_MAX)
  if (!Array.isArray(leaps) || !leaps.every(Array.isArray))
    throw new StepperRequestError(`expected pairs of a time and a length as setting.clock.leaps, got ${excerpt(leaps)}`)
  for (const [i, [from, ticks]] of leaps.entries()) {
    expectInteger(from, `the time of setting.clock.leaps[${i}]`, 0, TIME_MAX)
    expectInteger(ticks, `the length of setting.clock.leaps[${i}]`, 1, TIME_MAX)
  }
}

function expectFaults(faults: unknown): void {
  if (!isRecord(faults)) throw new StepperRequestError(`expected an object as setting.faults, got ${excerpt(faults)}`)
  for (const [name, limit] of Object.entries(faults)) {
    if (!(BUDGETS as readonly string[]).includes(name))
      throw new StepperRequestError(
        `expected names of budgets (${BUDGETS.join(', ')}) in setting.faults, got ${excerpt(name)}`,
      )
    if (limit !== null && !(Number.isInteger(limit) && (limit as number) >= 0))
      throw new StepperRequestError(
        `expected a number from 0 or null (no limit) as setting.faults.${name}, got ${excerpt(limit)}`,
      )
  }
}

/** Throws `StepperRequestError` unless the value is a well-formed goal. */
export function expectGoal(value: unknown): StepperGoal {
  const goal = isRecord(value) ? value : {}
  const isNamed = (field: string) => typeof goal[field] === 'string'
  switch (goal.type) {
    case 'quiet':
      return value as StepperGoal
    case 'property':
      if (isNamed('name')) return value as StepperGoal
      break
    case 'steps':
      if (Number.isInteger(goal.count) && (goal.count as number) > 0) return value as StepperGoal
      break
    case 'field':
      if (isNamed('node') && isPath(goal.path) && goal.value !== undefined) return value as StepperGoal
      break
    default:
  }
  throw new StepperRequestError(
    `expected a goal ({"type":"property","name":…}, {"type":"field","node":…,"path":[…],"value":…}, {"type":"quiet"} or {"type":"steps","count":…}), got ${excerpt(value)}`,
  )
}

const isPath = (value: unknown): boolean => Array.isArray(value) && value.every((name) => typeof name === 'string')

/** Throws `StepperRequestError` unless the value is an integer from `least` to `most`, inclusive. */
export function expectInteger(value: unknown, what: string, least: number, most: number): number {
  if (Number.isInteger(value) && (value as number) >= least && (value as number) <= most) return value as number
  throw new StepperRequestError(`expected a whole number from ${least} to ${most} as ${what}, got ${excerpt(value)}`)
}

const SHOWN_MAX = 80

function excerpt(value: unknown): string {
  const text = value === undefined ? 'nothing' : JSON.stringify(value as Json)
  return text.length <= SHOWN_MAX ? text : `${text.slice(0, SHOWN_MAX)}…`
}
