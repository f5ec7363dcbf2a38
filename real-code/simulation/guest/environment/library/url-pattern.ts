/** `URLPattern`, backed by Node's own. */
import type * as NodeUrl from 'node:url'
import { hostModule } from './bridge.js'
import { bridgeClass } from './bridged-class.js'

export const [URLPattern] = bridgeClass(
  'url',
  hostModule<typeof NodeUrl>('url').URLPattern,
  'exec test',
  'protocol username password hostname port pathname search hash hasRegExpGroups',
)
