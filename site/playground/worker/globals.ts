/** Aligns the worker's globals with Node's. It must be imported first, because the engine uses `SharedArrayBuffer` on load. */

// Browsers hide this class from pages without special headers. No memory is shared here, since there is one thread.
globalThis.SharedArrayBuffer ??= ArrayBuffer as never

/** Defined by the build. */
declare const NODE_GLOBALS: readonly string[]

/** Otherwise a model that forgets to declare `self` or `name` would read the browser's, instead of failing. */
export function removeBrowserGlobals(): void {
  for (let owner: object = globalThis; owner !== EventTarget.prototype; owner = Object.getPrototypeOf(owner))
    for (const name of Object.getOwnPropertyNames(owner))
      if (!NODE_GLOBALS.includes(name)) Reflect.deleteProperty(owner, name)
}
