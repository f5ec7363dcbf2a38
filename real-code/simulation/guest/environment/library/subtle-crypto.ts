/** `crypto.subtle`: digests, HMAC, and the RSA signatures that need no randomness. */
import type * as NodeCrypto from 'node:crypto'
import { addStandIns, globalStandIn, refuseUse, viewBytes } from '../core.js'
import { hostModule, tryHost } from './bridge.js'
import { settleLater } from './thread-pool.js'

type Algorithm = string | { readonly name: string; readonly hash?: Algorithm }
type BinaryData = ArrayBuffer | ArrayBufferView

interface SigningKey {
  readonly algorithm: { readonly name: string; readonly hash: { readonly name: string } }
  readonly usages: readonly string[]
}

const RSA = 'RSASSA-PKCS1-v1_5'

const host = hostModule<typeof NodeCrypto>('crypto')
const hostKeys = new WeakMap<SigningKey, NodeCrypto.KeyObject>()

const nameOf = (algorithm: Algorithm): string =>
  (typeof algorithm === 'string' ? algorithm : algorithm.name).toUpperCase()

function hashNameOf(algorithm: Algorithm): string {
  if (/^SHA-(1|256|384|512)$/.test(nameOf(algorithm))) return nameOf(algorithm).replace('-', '')
  throw new DOMException('Unrecognized algorithm name', 'NotSupportedError')
}

function hostKeyFor(key: SigningKey, usage: string): NodeCrypto.KeyObject {
  if (!key.usages.includes(usage)) throw new DOMException(`Unable to use this key to ${usage}`, 'InvalidAccessError')
  return hostKeys.get(key)!
}

function signatureOf(key: SigningKey, usage: string, data: BinaryData): Uint8Array {
  const [hash, hostKey, bytes] = [hashNameOf(key.algorithm.hash), hostKeyFor(key, usage), viewBytes(data)]
  const isRsa = key.algorithm.name === RSA
  return new Uint8Array(
    tryHost(() => (isRsa ? host.sign(hash, bytes, hostKey) : host.createHmac(hash, hostKey).update(bytes).digest())),
  )
}

function verify(key: SigningKey, signature: Uint8Array, data: BinaryData): boolean {
  if (key.algorithm.name !== RSA) return signatureOf(key, 'verify', data).join() === signature.join()
  return tryHost(() =>
    host.verify(hashNameOf(key.algorithm.hash), viewBytes(data), hostKeyFor(key, 'verify'), signature),
  )
}

function importRsaKey(format: string, data: BinaryData): NodeCrypto.KeyObject {
  const input = format === 'jwk' ? { key: data, format } : { key: viewBytes(data), format: 'der', type: format }
  return format === 'pkcs8' || 'd' in data
    ? host.createPrivateKey(input as never)
    : host.createPublicKey(input as never)
}

const methods = {
  digest: (algorithm: Algorithm, data: BinaryData) =>
    settleLater(() => new Uint8Array(host.createHash(hashNameOf(algorithm)).update(viewBytes(data)).digest()).buffer),
  async importKey(format: string, data: BinaryData, algorithm: Algorithm, extractable: boolean, usages: string[]) {
    const isRsa = nameOf(algorithm) === nameOf(RSA)
    if (typeof algorithm === 'string' || !(isRsa || (format === 'raw' && nameOf(algorithm) === 'HMAC')))
      return refuseUse(`crypto.subtle.importKey is simulated only for raw HMAC keys and for ${RSA}`)
    const hostKey = tryHost(() => (isRsa ? importRsaKey(format, data) : host.createSecretKey(viewBytes(data))))
    const details = isRsa ? { name: RSA, modulusLength: hostKey.asymmetricKeyDetails!.modulusLength } : { name: 'HMAC' }
    const key = {
      type: hostKey.type,
      extractable,
      algorithm: { ...details, hash: { name: nameOf(algorithm.hash!) } },
      usages,
    }
    hostKeys.set(key, hostKey)
    return Object.setPrototypeOf(key, globalStandIn('CryptoKey').prototype)
  },
  sign: (_: Algorithm, key: SigningKey, data: BinaryData) => settleLater(() => signatureOf(key, 'sign', data).buffer),
  verify: (_: Algorithm, key: SigningKey, signature: BinaryData, data: BinaryData) =>
    settleLater(() => verify(key, viewBytes(signature), data)),
}

addStandIns(methods, host.subtle, 'crypto.subtle')

export const subtle: object = Object.setPrototypeOf(methods, globalStandIn('SubtleCrypto').prototype)
