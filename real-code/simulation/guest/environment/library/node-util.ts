/** `node:util`. Formatting, comparison and type tests are Node's own. */
import type * as NodeUtil from 'node:util'
import { expectFunction, getCallSites, lazyMember, nextTick, TIMER_FUNCTIONS } from '../core.js'
import { bridgeFunctions, callHost, hostModule } from './bridge.js'
import { TextDecoder, TextEncoder } from './text.js'
import { timersPromisesModule } from './timers.js'

type AnyFunction = (this: unknown, ...args: unknown[]) => unknown

const host = hostModule<typeof NodeUtil>('util')
const CUSTOM = Symbol.for('nodejs.util.promisify.custom')

function promisify(original: AnyFunction): unknown {
  expectFunction(original)
  if (original === TIMER_FUNCTIONS.setTimeout) return timersPromisesModule.setTimeout
  if (original === TIMER_FUNCTIONS.setImmediate) return timersPromisesModule.setImmediate
  function promisified(this: unknown, ...args: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)))
    })
  }
  return Reflect.get(original, CUSTOM) ?? Object.assign(promisified, { [CUSTOM]: promisified })
}

function callbackify(original: (...args: unknown[]) => Promise<unknown>): AnyFunction {
  expectFunction(original)
  return function (...args) {
    const callback = (args.pop() as AnyFunction).bind(this)
    const falsy = (reason: unknown) =>
      Object.assign(new Error('Promise was rejected with falsy value'), { code: 'ERR_FALSY_VALUE_REJECTION', reason })
    original.apply(this, args).then(
      (value) => nextTick(callback, null, value),
      (reason) => nextTick(callback, reason || falsy(reason)),
    )
  }
}

const functions = bridgeFunctions(host, [
  'diff',
  'format',
  'formatWithOptions',
  'getSystemErrorMap',
  'getSystemErrorMessage',
  'getSystemErrorName',
  'inherits',
  'inspect',
  'isDeepStrictEqual',
  'parseEnv',
  'stripVTControlCharacters',
  'toUSVString',
])
Object.assign(functions.inspect, { custom: host.inspect.custom, defaultOptions: {} })

const debuglog = () => Object.assign(() => {}, { enabled: false })

export const utilTypesModule = bridgeFunctions(host.types, Object.keys(host.types) as (keyof typeof host.types)[])

export const utilModule = {
  ...functions,
  TextDecoder,
  TextEncoder,
  types: utilTypesModule,
  promisify: Object.assign(promisify, { custom: CUSTOM }),
  callbackify,
  getCallSites,
  deprecate: (original: AnyFunction) => original,
  debuglog,
  debug: debuglog,
  _extend: Object.assign,
  parseArgs: (config?: object) => callHost(() => host.parseArgs({ args: [], ...config })),
  styleText: (_: unknown, text: string) => text,
  isArray: Array.isArray,
}

const IN_NODE_SOURCE = {
  aborted: 'node:internal/abort_controller',
  MIMEParams: 'node:internal/mime',
  MIMEType: 'node:internal/mime',
}

for (const [name, id] of Object.entries(IN_NODE_SOURCE))
  Object.defineProperty(
    utilModule,
    name,
    lazyMember(name, `util.${name}`, true, () => require(id)[name]),
  )
