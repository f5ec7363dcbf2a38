/** Roles and the results of their handlers, as the reference implementation reads them. */

export type Handler = (...args: unknown[]) => Outcome
type Effect = {
  effect: string
  to: string
  message: object
  timer: string | object
  operation: string
  value?: unknown
  error?: string
}
export interface Plain {
  state: unknown
  effects: readonly Effect[]
}
export type Outcome = Plain | { options: readonly (readonly [string, Plain])[] }
export interface RoleTable {
  init: Handler
  durable?: string[]
  reliable?: boolean
  buffered?: boolean
  durableSends?: boolean
  healthChecks?: string[]
  runtime?: {
    allows(event: string, state: unknown): boolean
    proceed: Handler
    callFailure: Handler
    eviction?: Handler
  }
  actions?: { offered(state: unknown): string[]; take: Handler }
  recover?: Handler
  invoke?: Record<string, Handler>
  receive?: Record<string, Handler>
  timeout?: Record<string, Handler>
}
