/** Looks up sequential specifications by the names used on the command line and in history formats. */

import { checkOptionNames } from '../../../kernel/base/index.js'
import type { FormatDefaults } from '../../history/index.js'
import type { SequentialSpecification } from '../../history/specification.js'
import { VALUE_OPTIONS } from './arguments.js'
import { counter } from './counter.js'
import { etcdSpecification } from './etcd.js'
import { mutex, semaphore } from './locks.js'
import { log } from './log.js'
import { multiRegister } from './multi-register.js'
import { type PriorityOptions, priorityQueue } from './priority-queue.js'
import { queue, stack } from './queue.js'
import { type CasOptions, casRegister, kv, register } from './registers.js'
import { set } from './set.js'

/** The built-in sequential specifications. Each is a function of its options. */
export const specifications = {
  register,
  casRegister,
  multiRegister,
  kv,
  counter,
  set,
  queue,
  stack,
  priorityQueue,
  mutex,
  semaphore,
  log,
}

type Named = { readonly [name: string]: (options: CasOptions) => SequentialSpecification<unknown> }

const byName: Named = {
  register,
  'cas-register': casRegister,
  'multi-register': multiRegister,
  kv,
  counter,
  set,
  queue,
  stack,
  'priority-queue': priorityQueue,
  mutex: () => mutex(),
  semaphore,
  log,
  etcd: etcdSpecification,
}

/** The defaults of a recorded history may be passed as they are. */
type NamedOptions = FormatDefaults & Pick<PriorityOptions, 'first'>

const NAMED_OPTIONS = {
  ...VALUE_OPTIONS,
  first: 0,
  recording: 0,
  stopped: 0,
  check: 0,
  model: 0,
  definition: 0,
  realTime: 0,
  unmodelled: 0,
  ambiguousOutcome: 0,
  splitClients: 0,
  unnamedClients: 0,
} as const

/** In display order. */
export const specificationNames: readonly string[] = /* @__PURE__ */ Object.keys(byName)

/**
 * Returns the named specification, or `undefined`. Unsupported options are ignored.
 * @throws HistoryError if `initial` is not a valid state of the object
 */
export function specificationNamed(name: string, options: CasOptions = {}): SequentialSpecification | undefined {
  checkOptionNames<NamedOptions>('specificationNamed', options, NAMED_OPTIONS)
  const { initial, nil, failedCas, first }: NamedOptions = options
  const own = { initial, nil, failedCas, first } as CasOptions
  // The cast is safe because checkers treat states as opaque.
  return Object.hasOwn(byName, name) ? (byName[name]!(own) as SequentialSpecification) : undefined
}
