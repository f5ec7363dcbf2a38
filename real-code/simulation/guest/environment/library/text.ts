/** `TextEncoder` and `TextDecoder`, backed by Node's own. */
import type * as NodeUtil from 'node:util'
import { completeClass } from '../core.js'
import { callHost, hostModule, tryHost } from './bridge.js'

const host = hostModule<typeof NodeUtil>('util')
const encoder = new host.TextEncoder()

export class TextEncoder {
  get encoding(): string {
    return 'utf-8'
  }

  encode(text?: string): Uint8Array {
    return new Uint8Array(tryHost(() => encoder.encode(text)))
  }

  encodeInto(text: string, target: Uint8Array): { read: number; written: number } {
    return callHost(() => ({ ...encoder.encodeInto(text, target) }))
  }
}

export class TextDecoder {
  readonly #decoder: NodeUtil.TextDecoder

  constructor(label?: string, options?: { fatal?: boolean; ignoreBOM?: boolean }) {
    this.#decoder = tryHost(() => new host.TextDecoder(label, options))
  }

  get encoding(): string {
    return this.#decoder.encoding
  }

  get fatal(): boolean {
    return this.#decoder.fatal
  }

  get ignoreBOM(): boolean {
    return this.#decoder.ignoreBOM
  }

  decode(bytes?: Uint8Array, options?: { stream?: boolean }): string {
    return tryHost(() => this.#decoder.decode(bytes, options))
  }
}

completeClass(TextEncoder, host.TextEncoder, 'TextEncoder')
completeClass(TextDecoder, host.TextDecoder, 'TextDecoder')
