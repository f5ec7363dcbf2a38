/** The signatures of `node:crypto`. Any can be verified, but only those that need no randomness of the host can be made. */
import type * as NodeCrypto from 'node:crypto'
import { refuseUse } from '../core.js'
import { callHost, hostModule, tryHost } from './bridge.js'
import { bridgeClass, unwrap } from './bridged-class.js'
import { withCallback } from './thread-pool.js'

const host = hostModule<typeof NodeCrypto>('crypto')

type KeyOptions = NodeCrypto.SignKeyObjectInput

const optionsOf = (key: unknown): KeyOptions =>
  Object.hasOwn(Object(key), 'key')
    ? { ...(key as KeyOptions), key: unwrap((key as KeyOptions).key) }
    : { key: unwrap(key) as NodeCrypto.KeyObject }

function signingOptionsOf(key: unknown): KeyOptions {
  const options = optionsOf(key)
  const parsed =
    options.key instanceof host.KeyObject ? options.key : tryHost(() => host.createPrivateKey(options as never))
  const type = options.padding === host.constants.RSA_PKCS1_PSS_PADDING ? 'rsa-pss' : parsed.asymmetricKeyType
  // Node itself rejects a key without a type.
  if (type !== undefined && !['rsa', 'ed25519', 'ed448'].includes(type))
    refuseUse(
      `a signature of the type ${type} is random, and cannot be replayed. Sign with RS256, EdDSA or HS256 in the check`,
    )
  return { ...options, key: parsed }
}

/** Converts the first argument of a method, which is the key. */
function convertKeyOf(prototype: object, name: string, convert: (key: unknown) => KeyOptions): void {
  const method = Reflect.get(prototype, name)
  Reflect.set(prototype, name, function (this: unknown, key: unknown, ...rest: unknown[]) {
    return method.call(this, convert(key), ...rest)
  })
}

/** The classes are also streams. Their data goes straight to `update`, so that the host schedules nothing. */
function addStreamMethods(prototype: object): void {
  function end(this: NodeCrypto.Sign, data?: string, encoding?: NodeCrypto.Encoding): unknown {
    if (typeof data === 'function' || typeof encoding === 'function')
      refuseUse('callbacks of a signature stream are not simulated')
    return data === undefined ? this : this.update(data, encoding!)
  }
  function write(this: NodeCrypto.Sign, data: string, encoding?: NodeCrypto.Encoding): boolean {
    end.call(this, data, encoding)
    return true
  }
  Object.defineProperties(prototype, { write: { value: write }, end: { value: end } })
}

const [Sign, signFactory] = bridgeClass('crypto', host.Sign, 'sign update')
const [Verify, verifyFactory] = bridgeClass('crypto', host.Verify, 'update verify')
convertKeyOf(Sign.prototype, 'sign', signingOptionsOf)
convertKeyOf(Verify.prototype, 'verify', optionsOf)
for (const { prototype } of [Sign, Verify]) addStreamMethods(prototype)

const withOptionalCallback =
  (compute: (...args: never[]) => unknown) =>
  (...args: never[]): unknown =>
    typeof args.at(-1) === 'function' ? withCallback(compute)(...args) : compute(...args)

export const signatures = {
  Sign,
  Verify,
  createSign: signFactory(host.createSign),
  createVerify: verifyFactory(host.createVerify),
  sign: withOptionalCallback((algorithm: string, data: Uint8Array, key: unknown) =>
    callHost(() => host.sign(algorithm, data, signingOptionsOf(key))),
  ),
  verify: withOptionalCallback((algorithm: string, data: Uint8Array, key: unknown, signature: Uint8Array) =>
    callHost(() => host.verify(algorithm, data, optionsOf(key), signature)),
  ),
}
