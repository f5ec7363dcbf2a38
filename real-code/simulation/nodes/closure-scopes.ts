/** Reads the variables of closures through V8's inspector. A read costs about half a millisecond. */
import { createRequire } from 'node:module'

/** Thrown when part of a node's memory cannot be read. */
export class Opaque {}

export type Scope = Readonly<Record<string, unknown>>

/** The object through which values pass between this module and the inspector. */
const exchange: { closure?: object; scopes?: ArrayLike<{ description: string; object: Scope }> } = {}
let inspector: { session: import('node:inspector').Session; objectId: string } | undefined

let areScopesReadable: boolean | undefined

let inspected = 0
/** The inspector holds on to the objects that it has seen until they are released. */
const RELEASE_INTERVAL = 32

interface Response {
  readonly result: { readonly objectId: string }
  readonly internalProperties?: readonly { readonly name: string; readonly value: { readonly objectId: string } }[]
}

/** A session in the same thread responds before `post` returns. */
function post(session: import('node:inspector').Session, method: string, parameters: object): Response {
  let response: Response | undefined
  session.post(method, parameters, (error, result) => {
    if (error === null) response = result as Response
  })
  if (response === undefined) throw new Opaque()
  return response
}

function connect(): NonNullable<typeof inspector> {
  const key = Symbol.for('faultline.inspector')
  try {
    const { Session } = createRequire(import.meta.url)('node:inspector') as typeof import('node:inspector')
    const session = new Session()
    session.connect()
    Reflect.set(globalThis, key, exchange)
    const { result } = post(session, 'Runtime.evaluate', { expression: `globalThis[Symbol.for('${key.description}')]` })
    return { session, objectId: result.objectId }
  } catch {
    // Node was built without the inspector, or its permissions forbid it.
    throw new Opaque()
  } finally {
    Reflect.deleteProperty(globalThis, key)
  }
}

/** Returns copies of the scopes of a function, innermost first, without the global ones, which are the sandbox's. */
export function scopesOf(closure: object): Scope[] {
  areScopesReadable ??= readsKnownVariable()
  if (!areScopesReadable) throw new Opaque()
  return readScopes(closure)
}

/** `[[Scopes]]` is private to V8. If its layout changed, variables could be missed and different states would merge. */
function readsKnownVariable(): boolean {
  const marker = {}
  try {
    return Object.values(readScopes(() => marker)[0]!).includes(marker)
  } catch {
    return false
  }
}

function readScopes(closure: object): Scope[] {
  inspector ??= connect()
  const { session, objectId } = inspector
  const objectGroup = 'faultline'
  const callOnExchange = (functionDeclaration: string, ...args: object[]) =>
    post(session, 'Runtime.callFunctionOn', { objectId, objectGroup, functionDeclaration, arguments: args })
  exchange.closure = closure
  try {
    const remote = callOnExchange('function () { return this.closure }').result
    const { internalProperties } = post(session, 'Runtime.getProperties', {
      objectId: remote.objectId,
      ownProperties: true,
    })
    const scopes = internalProperties?.find(({ name }) => name === '[[Scopes]]')
    if (scopes === undefined) throw new Opaque()
    callOnExchange('function (scopes) { this.scopes = scopes }', { objectId: scopes.value.objectId })
    return Array.from(exchange.scopes!).flatMap(({ description, object }) =>
      /^(Global|Script)$/.test(description) ? [] : [object],
    )
  } finally {
    if (++inspected % RELEASE_INTERVAL === 0) post(session, 'Runtime.releaseObjectGroup', { objectGroup })
  }
}
