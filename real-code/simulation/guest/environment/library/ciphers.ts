/** The keys and ciphers of `node:crypto`. Generating keys draws on the host's randomness, and is refused. */
import type * as NodeCrypto from 'node:crypto'
import { hostModule } from './bridge.js'
import { bridgeClass } from './bridged-class.js'

const host = hostModule<typeof NodeCrypto>('crypto')
const classes = hostModule<Record<string, typeof Object>>('crypto')

const KEY_FIELDS = 'type asymmetricKeyType asymmetricKeyDetails symmetricKeySize'
const [KeyObject, keyFactory] = bridgeClass('crypto', host.KeyObject, 'equals export', KEY_FIELDS)
Object.defineProperty(KeyObject.prototype, Symbol.toStringTag, { value: 'KeyObject' })

const CIPHER_METHODS = 'final setAAD setAutoPadding update'
const [Cipheriv, cipherFactory] = bridgeClass('crypto', classes.Cipheriv!, `${CIPHER_METHODS} getAuthTag`)
const [Decipheriv, decipherFactory] = bridgeClass('crypto', classes.Decipheriv!, `${CIPHER_METHODS} setAuthTag`)

export const ciphers = {
  KeyObject,
  Cipheriv,
  Decipheriv,
  createSecretKey: keyFactory(host.createSecretKey),
  createPublicKey: keyFactory(host.createPublicKey),
  createPrivateKey: keyFactory(host.createPrivateKey),
  createCipheriv: cipherFactory(host.createCipheriv),
  createDecipheriv: decipherFactory(host.createDecipheriv),
}
