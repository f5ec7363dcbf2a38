/** Tells the loader what a model file declares, and which of its options are ignored, while the file is evaluated. */

export type DeclaredKind = 'suite' | 'property' | 'variant'

export interface LoadListener {
  /** `callee` is the function that the file called to make `value`. */
  declared(kind: DeclaredKind, value: object, callee: (...args: never[]) => unknown): void
  warned(message: string): void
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

const emitted = new Set<string>()

/** The warning joins the report of the model file that is being loaded. At any other time, the process emits it once. */
export function warnCaller(message: string): void {
  const listener = shared[LISTENER]
  if (listener !== undefined) listener.warned(message)
  else if (emitted.size < emitted.add(message).size) globalThis.process?.emitWarning?.(message, 'FaultlineWarning')
}
