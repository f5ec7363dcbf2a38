/** The entry point of the script that the sandbox evaluates inside its vm context. */
import type { Guest, Host } from './environment/boundary.js'
import { installEnvironment } from './environment/install.js'
import { NodeRuntime } from './node/runtime.js'

export const bootGuest = (host: Host): Guest => installEnvironment(host, () => new NodeRuntime())
