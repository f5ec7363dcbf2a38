/** The child process of one call to a password hasher. Reads the request as JSON, and writes the result to descriptor 3. */
import crypto from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { createRequire, syncBuiltinESMExports } from 'node:module'
import { json } from 'node:stream/consumers'
import type { NativeCall, NativeResult } from '../guest/environment/boundary.js'
import { decodeValue, encodeValue } from '../guest/environment/codec.js'
import type { HasherRequest } from './hasher-calls.js'

type Exports = Record<string, unknown>
type Callback = (error: unknown, value?: unknown) => void

const RESULT_DESCRIPTOR = 3
const SALT_BYTES = 16

const { name, file, call } = (await json(process.stdin)) as HasherRequest
let drawCount = 0

const draw = (size: number): Buffer =>
  crypto.createHash('shake256', { outputLength: size }).update(`${call?.seed}/${drawCount++}`).digest()

/** The JavaScript parts of bcrypt and argon2 take their salts from here. */
function seedRandomBytes(): void {
  const randomBytes = (size: number, done?: Callback) => (done ? process.nextTick(done, null, draw(size)) : draw(size))
  Object.assign(crypto, { randomBytes })
  syncBuiltinESMExports()
}

function argumentsOf({ args, seed }: NativeCall): unknown[] {
  const values = args.map(decodeValue)
  if (name !== '@node-rs/argon2' || seed === undefined) return values
  // This package would draw the salt in its native part.
  const options = values[1] as { salt?: unknown } | undefined
  return [values[0], { ...options, salt: options?.salt ?? draw(SALT_BYTES) }]
}

/** The members of native enumerations are not enumerable. */
function dataOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value) || ArrayBuffer.isView(value)) return value
  return Object.fromEntries(Object.getOwnPropertyNames(value).map((key) => [key, dataOf(Reflect.get(value, key))]))
}

function describeExports(exports: Exports): NativeResult {
  const entries = Object.entries(exports).filter(([key]) => key !== 'default')
  const functions = entries.flatMap(([key, value]) => (typeof value === 'function' ? key : []))
  const constants = dataOf(Object.fromEntries(entries.filter(([key]) => !functions.includes(key))))
  return { timing: 'now', value: encodeValue({ functions, constants }, name) }
}

async function invoke(exports: Exports, given: NativeCall): Promise<NativeResult> {
  const target = (exports[given.member] as (...args: unknown[]) => unknown).bind(exports)
  let timing: 'now' | 'promise' | 'callback' = 'now'
  try {
    let callback: Callback | undefined
    const called = new Promise((resolve, reject) => {
      callback = (error, value) => (error ? reject(error) : resolve(value))
    })
    const returned = target(...argumentsOf(given), ...(given.hasCallback ? [callback] : []))
    if (returned instanceof Promise) timing = 'promise'
    else if (given.hasCallback && returned === undefined) timing = 'callback'
    return { timing, value: encodeValue(dataOf(await (timing === 'callback' ? called : returned)), name) }
  } catch (error) {
    return { timing, error: encodeValue(error, name) }
  }
}

async function answer(): Promise<NativeResult | { readonly loadError: string }> {
  let exports: Exports
  seedRandomBytes()
  try {
    exports = createRequire(file)(file)
  } catch (error) {
    return { loadError: String((error as Error).message) }
  }
  if (call === undefined) return describeExports(exports)
  const result = await invoke(exports, call)
  if (call.seed === undefined || drawCount > 0) return result
  // Either the caller gave the salt, or this version has another source of randomness.
  const isRepeatable = JSON.stringify(await invoke(exports, call)) === JSON.stringify(result)
  return isRepeatable ? result : { refusal: `${name}.${call.member} draws a salt that cannot be seeded. Pass it one` }
}

writeFileSync(RESULT_DESCRIPTOR, JSON.stringify(await answer()))
