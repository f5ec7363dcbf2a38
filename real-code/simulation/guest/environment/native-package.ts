/** The exports of a password hasher that the host runs. An asynchronous result arrives as work of the thread pool. */
import type { NativeCall, NativePackage, NativeResult } from './boundary.js'
import { decodeValue, type Encoded, encodeValue } from './codec.js'
import { refuseUse } from './refusals.js'
import { running } from './running.js'
import { finishInPool } from './timers.js'

type Answer = Exclude<NativeResult, { readonly refusal: string }>

/** The functions that may make a salt. The others draw nothing, so equal calls share their result. */
const SALTING = /^(hash|genSalt)/
const SEED_WORDS = 4

function ask(native: NativePackage, call?: NativeCall): Answer {
  const result = JSON.parse(native(call && JSON.stringify(call))) as NativeResult
  return 'refusal' in result ? refuseUse(result.refusal) : result
}

function encodeArguments(args: readonly unknown[], path: string): Encoded[] {
  try {
    return args.map((arg, i) => encodeValue(arg, `args[${i}]`))
  } catch (error) {
    return refuseUse(`${path} takes only data in a simulation: ${(error as Error).message}`)
  }
}

function invoke(native: NativePackage, id: string, member: string, args: unknown[]): unknown {
  const callback = typeof args.at(-1) === 'function' ? (args.pop() as () => void) : undefined
  const seed = SALTING.test(member) && Array.from({ length: SEED_WORDS }, () => running.node.randomUint32()).join()
  const answer = ask(native, {
    member,
    args: encodeArguments(args, `${id}.${member}`),
    hasCallback: callback !== undefined,
    ...(seed && { seed }),
  })
  const isError = 'error' in answer
  const outcome = decodeValue(isError ? answer.error : answer.value)
  if (answer.timing === 'promise')
    return new Promise((resolve, reject) => finishInPool(isError ? reject : resolve, outcome))
  if (answer.timing === 'callback') return finishInPool(callback!, ...(isError ? [outcome] : [undefined, outcome]))
  if (isError) throw outcome
  return outcome
}

export function exportsOfNative(native: NativePackage, id: string): object {
  const { value } = ask(native) as { value: Encoded }
  const { functions, constants } = decodeValue(value) as { functions: string[]; constants: object }
  const members = functions.map((member) => [member, (...args: unknown[]) => invoke(native, id, member, args)])
  return { ...constants, ...Object.fromEntries(members) }
}
