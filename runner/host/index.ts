/** The host of the runner: Node, unless the playground has installed its own. */
import { setSourceHost } from '../../kernel/guards/index.js'
import type { RunnerHost } from './host.js'
import { nodeHost } from './node.js'

export type { RunnerHost } from './host.js'

let current = nodeHost

export const currentHost = (): RunnerHost => current

/** Call it before any model is loaded. */
export function setHost(host: RunnerHost): void {
  current = host
  setSourceHost(host.source)
}
