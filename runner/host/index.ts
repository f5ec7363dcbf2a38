/** The host of the runner: Node, unless the playground has installed its own. */
import { setSourceHost } from '../../kernel/guards/index.js'
import type { Host } from './host.js'
import { nodeHost } from './node.js'

export type { Host } from './host.js'

let current = nodeHost

export const currentHost = (): Host => current

/** Call it before any model is loaded. */
export function setHost(host: Host): void {
  current = host
  setSourceHost(host.source)
}
