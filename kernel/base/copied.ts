/** Marks the definitions of protocols that were copied from the catalogue. */

const copied = new WeakSet<object>()

export function markCopied(definition: object): void {
  copied.add(definition)
}

/**
 * The properties and observers of a copy were written for the original. They never probe for a field without a fallback,
 * so a field that they miss has been renamed or removed.
 */
export const isCopied = (definition: object): boolean => copied.has(definition)
