/** `process.env`, which starts with the option `env`. A result states which unset variables the program depends on. */
import { isReadByUser, running } from '../core.js'

/** Read by the engine and by helpers, on any object. */
const PROTOCOL_KEYS = /^(then|toJSON|__esModule)$/

/** Whether the user's own code was the last to evaluate `process.env`, as in `schema.parse(process.env)`. */
let isPassedByUser = false

/** The switches that packages read by themselves, such as `DEBUG`, would bury the variables of the program. */
function noteRead(name: string | undefined, trap: (...args: never[]) => unknown): void {
  if (isPassedByUser || isReadByUser(trap)) running.host.noteUnsetVariable(name)
}

function noteIfUnset(target: object, key: string | symbol, trap: (...args: never[]) => unknown): void {
  if (typeof key === 'string' && !(key in target) && !PROTOCOL_KEYS.test(key)) noteRead(key, trap)
}

function get(target: object, key: string | symbol): unknown {
  noteIfUnset(target, key, get)
  return Reflect.get(target, key)
}

function has(target: object, key: string | symbol): boolean {
  noteIfUnset(target, key, has)
  return key in target
}

function ownKeys(target: object): (string | symbol)[] {
  noteRead(undefined, ownKeys)
  return Reflect.ownKeys(target)
}

/** As in Node, every value becomes a string. */
function set(target: object, key: string | symbol, value: unknown): boolean {
  if (key === 'TZ') running.scope.timeZone = `${value}`
  return Reflect.set(target, key, `${value}`)
}

function deleteProperty(target: object, key: string | symbol): boolean {
  if (key === 'TZ') running.scope.timeZone = undefined
  return Reflect.deleteProperty(target, key)
}

const values: object = JSON.parse(running.host.variables)
const initial = new Proxy(values, { deleteProperty, get, has, ownKeys, set })
let current: unknown = initial

function getEnvironment(): unknown {
  isPassedByUser = isReadByUser(getEnvironment)
  return current
}

export const ENV_PROPERTY: PropertyDescriptor = {
  configurable: true,
  enumerable: true,
  get: getEnvironment,
  set(replacement: unknown) {
    current = replacement
  },
}

/** Node can clone its `process.env`, but not a proxy. */
export const cloneable = (value: unknown): unknown => (value === initial ? { ...initial } : value)
