/** Tells the loader what a model file declares while the file is evaluated. */

export type DeclaredKind = 'suite' | 'property' | 'variant'

export interface LoadListener {
  /** `callee` is the function that the file called to make `value`. */
  declared(kind: DeclaredKind, value: object, callee: (...args: never[]) => unknown): void
}

/** Global, because the file may use its own copy of Faultline. */
const LISTENER = Symbol.for('faultline.load-listener.1')
const shared = globalThis as { [LISTENER]?: LoadListener | undefined }

export function setLoadListener(listener: LoadListener | undefined): void {
  shared[LISTENER] = listener
}

/** Returns `value`. Does nothing else unless a model file is being loaded. */
export function announce<T extends object>(kind: DeclaredKind, callee: (...args: never[]) => unknown, value: T): T {
  shared[LISTENER]?.declared(kind, value, callee)
  return value
}
