/** `node:crypto`: seeded randomness, and Node's own hashes and key derivation. */
import type * as NodeCrypto from 'node:crypto'
import { addStandIns, fillRandom, lazyMember, nextTick, running, viewBytes } from '../core.js'
import { bridgeFunctions, callHost, hostModule, tryHost } from './bridge.js'
import { unwrap } from './bridged-class.js'
import { withCallback } from './thread-pool.js'
import { createUuid, crypto } from './web-crypto.js'

const host = hostModule<typeof NodeCrypto>('crypto')

class Hash {
  readonly #state: NodeCrypto.Hash

  constructor(create: () => NodeCrypto.Hash | NodeCrypto.Hmac) {
    this.#state = tryHost(create) as NodeCrypto.Hash
  }

  update(data: string, encoding: NodeCrypto.Encoding): this {
    tryHost(() => this.#state.update(data, encoding))
    return this
  }

  digest(encoding: NodeCrypto.BinaryToTextEncoding): unknown {
    return callHost(() => this.#state.digest(encoding))
  }

  copy(): Hash {
    return new Hash(() => this.#state.copy())
  }
}
addStandIns(Hash.prototype, host.Hash.prototype, 'crypto.Hash.prototype', 'crypto')

function randomFillSync<T extends ArrayBufferView>(target: T, offset = 0, size?: number): T {
  const unit = (target as { BYTES_PER_ELEMENT?: number }).BYTES_PER_ELEMENT ?? 1
  const bytes = viewBytes(target)
  const end = size === undefined ? bytes.length : (offset + size) * unit
  if (offset < 0 || offset * unit > end || end > bytes.length) throw new RangeError('"size + offset" is out of range')
  fillRandom(bytes.subarray(offset * unit, end))
  return target
}

const randomBytesSync = (size: number) => randomFillSync(Buffer.alloc(size))

function randomInt(...args: unknown[]): number | undefined {
  const callback = typeof args.at(-1) === 'function' ? (args.pop() as (error: undefined, n: number) => void) : undefined
  const [min, max] = (args[1] === undefined ? [0, args[0]] : args) as [number, number]
  // Only validates the range, with Node's own messages.
  tryHost(() => host.randomInt(min, max))
  const value = min + (randomBytesSync(6).readUIntBE(0, 6) % (max - min))
  if (callback === undefined) return value
  nextTick(callback, undefined, value)
  return undefined
}

const functions = bridgeFunctions(host, [
  'argon2Sync',
  'getCipherInfo',
  'getCiphers',
  'getCurves',
  'getHashes',
  'hash',
  'hkdfSync',
  'pbkdf2Sync',
  'scryptSync',
  'timingSafeEqual',
])

export const cryptoModule = {
  ...functions,
  getFips: () => 0,
  fips: 0,
  argon2: withCallback(functions.argon2Sync),
  hkdf: withCallback(functions.hkdfSync),
  pbkdf2: withCallback(functions.pbkdf2Sync),
  scrypt: withCallback(functions.scryptSync),
  createHash: (algorithm: string, options?: object) => new Hash(() => host.createHash(algorithm, options)),
  createHmac: (algorithm: string, key: string) => new Hash(() => host.createHmac(algorithm, unwrap(key))),
  randomBytes: (size: number, callback?: unknown) =>
    callback === undefined ? randomBytesSync(size) : withCallback(randomBytesSync)(size, callback),
  randomFill: withCallback(randomFillSync),
  randomFillSync,
  randomInt,
  randomUUID: crypto.randomUUID,
  randomUUIDv7(options?: unknown): string {
    if (options !== undefined) require('node:internal/validators').validateObject(options, 'options')
    return createUuid(7, Math.floor(running.node.now()).toString(16).padStart(12, '0'))
  },
  getRandomValues: crypto.getRandomValues,
  subtle: crypto.subtle,
  webcrypto: crypto,
}

/** Few programs need these, so they are loaded on demand. */
function addLazyMembers(names: string, load: () => Record<string, unknown>): void {
  for (const name of names.split(' '))
    Object.defineProperty(
      cryptoModule,
      name,
      lazyMember(name, `crypto.${name}`, true, () => load()[name]),
    )
}

addLazyMembers(
  'Cipheriv Decipheriv KeyObject createCipheriv createDecipheriv createPrivateKey createPublicKey createSecretKey',
  () => require('./ciphers.js').ciphers,
)
addLazyMembers('Sign Verify createSign createVerify sign verify', () => require('./signatures.js').signatures)
