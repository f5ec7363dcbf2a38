/** The errors of web APIs and of aborts, which load Node's source only once one occurs. */

export const createDomException = (message: string, name: string): DOMException =>
  new (require('node:internal/per_context/domexception').DOMException)(message, name)

/** The error with which Node's own APIs reject after an abort. */
export const createAbortError = (cause: unknown): Error =>
  new (require('node:internal/errors').AbortError)(undefined, { cause })
