/** The set-up that every library function shares: its options, environment, callbacks and the form of results. */
import { inspect } from 'node:util'
import { maskData, maskError } from '../../kernel/base/secrets/index.js'
import { type InMemorySuite, withEnvironment } from '../platform/environment.js'
import { UsageError, unknownName } from '../platform/errors.js'
import {
  defaultOf,
  type FlagsOf,
  filterOptions,
  type GivenOf,
  libraryOnly,
  mergeOptions,
  type OptionTable,
} from './declare.js'
import { guardDestinations } from './destinations.js'
import { type CommandModes, enforceCombinations } from './modes.js'
import { accepting, type OptionParser, optionTypes } from './option-types.js'
import type { CallOptions, RunProgress } from './types.js'

/** Throws `UsageError` for an invalid value. `what` names it in the message. */
export function parseArgument<T>(what: string, value: unknown, { expected, parse }: OptionParser<T>): T {
  const parsed = parse(value)
  if (parsed !== undefined) return parsed
  throw new UsageError(`expected ${what} to be ${expected}, got ${inspect(value, { depth: 0, breakLength: Infinity })}`)
}

/** Throws `UsageError` for an unknown name or an invalid value. Options that are `undefined` are omitted. */
export function parseOptions<Table extends OptionTable>(caller: string, options: unknown, all: Table): GivenOf<Table> {
  const table = filterOptions(all, ({ isInLibrary }) => isInLibrary)
  const given = Object.entries(parseArgument(`the options of ${caller}`, options, optionTypes.object))
  const parsed = given.flatMap(([name, value]) => {
    if (!Object.hasOwn(table, name)) throw unknownName('option', name, Object.keys(table), { where: `of ${caller}` })
    return value === undefined ? [] : [[name, parseArgument(`option ${name} of ${caller}`, value, table[name]!.type)]]
  })
  return Object.fromEntries(parsed) as GivenOf<Table>
}

export function withDefaults<Table extends OptionTable>(table: Table, given: GivenOf<Table>): FlagsOf<Table> {
  const defaults = Object.entries(table).map(([name, each]) => [name, each.libraryDefault ?? defaultOf(each)])
  return { ...Object.fromEntries(defaults.filter(([, value]) => value !== undefined)), ...mergeOptions(table, given) }
}

const callback = libraryOnly(accepting('a function', (value) => typeof value === 'function'))
// Not `instanceof`: test environments such as jsdom have their own class.
const isSignal = (value: unknown): boolean => 'aborted' in Object(value) && 'addEventListener' in Object(value)
const HOOKS = { signal: libraryOnly(accepting('an AbortSignal', isSignal)), onProgress: callback, onWarning: callback }

interface ParsedCall<Table> extends CallOptions {
  readonly table: Table
  readonly modes?: CommandModes | undefined
  /** Excludes the signal and the callbacks, so it can be sent to worker threads. */
  readonly given: GivenOf<Table>
  readonly inMemory?: InMemorySuite | undefined
}

/** Parses the options of a function that also takes `CallOptions`. */
export function parseCall<Table extends OptionTable>(
  caller: string,
  options: unknown,
  table: Table,
  modes?: CommandModes,
): ParsedCall<Table> {
  const { signal, onProgress, onWarning, ...given } = parseOptions<OptionTable>(caller, options, { ...HOOKS, ...table })
  return { signal, onProgress, onWarning, table, modes, given } as ParsedCall<Table>
}

/** Runs `action` in its own environment. A callback that throws stops the call, which then rejects with that error. */
export async function libraryCall<Table extends OptionTable, Result>(
  { table, modes, given, signal, inMemory, onProgress, onWarning }: ParsedCall<Table>,
  action: (flags: FlagsOf<Table>, onProgress: (progress: RunProgress) => void) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController()
  const abort = (): void => controller.abort()
  const errors: unknown[] = []
  const guard =
    <Value>(callback: ((value: Value) => void) | undefined) =>
    (value: Value): void => {
      try {
        if (errors.length === 0) callback?.(value)
      } catch (error) {
        errors.push(error)
        abort()
      }
    }
  const environment = {
    startedAt: performance.now(),
    signal: controller.signal,
    inMemory,
    inProcess: inMemory !== undefined,
    onWarning: guard(onWarning),
  }
  signal?.addEventListener('abort', abort)
  if (signal?.aborted) abort()
  try {
    const result = await withEnvironment(environment, async () => {
      // The default number of workers depends on the environment.
      const flags = withDefaults(table, given)
      enforceCombinations(table, modes, flags)
      await guardDestinations(table, flags)
      return action(flags, guard(onProgress))
    })
    if (errors.length > 0) throw errors[0]
    return result
  } catch (error) {
    throw maskError(error)
  } finally {
    signal?.removeEventListener('abort', abort)
  }
}

/** Returns exactly what parsing the output of `--json` gives: no secrets, no `undefined` fields, and nothing shared with the runner. */
export const asPrinted = <T>(report: T): T => JSON.parse(JSON.stringify(maskData(report))) as T
