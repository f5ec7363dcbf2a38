/** The host of the runner: Node, unless the playground has installed its own. */

import { setSourceHost, setSyntaxCache } from '../../kernel/guards/index.js'
import type { RunnerHost } from './host.js'
import { nodeHost } from './node.js'
import { cachedSyntax } from './syntax-cache.js'

export type { RunnerHost } from './host.js'
export { watchInVitest } from './vitest-watch.js'

let current = nodeHost
setSyntaxCache(cachedSyntax)

export const currentHost = (): RunnerHost => current

/** Call it before any model is loaded. */
export function setHost(host: RunnerHost): void {
  current = host
  setSourceHost(host.source)
}
