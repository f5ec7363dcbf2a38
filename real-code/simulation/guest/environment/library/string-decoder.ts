/** `node:string_decoder`, backed by Node's own. */
import type * as NodeStringDecoder from 'node:string_decoder'
import { completeClass } from '../core.js'
import { bridgeFunctions, hostModule, tryHost } from './bridge.js'

const host = hostModule<typeof NodeStringDecoder>('string_decoder')

/** Not a class, because older packages inherit from it with `call`. */
function StringDecoder(this: object, encoding?: BufferEncoding): void {
  const decoder = tryHost(() => new host.StringDecoder(encoding))
  Object.assign(this, bridgeFunctions(decoder, ['write', 'end']), { encoding: Reflect.get(decoder, 'encoding') })
}

completeClass(StringDecoder, host.StringDecoder, 'string_decoder.StringDecoder', 'string_decoder')

export const stringDecoderModule = { StringDecoder }
