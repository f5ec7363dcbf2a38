/**
 * A client's progress, packed into one integer. Bits 0 to 7 count its finished operations, bit 8 marks a pending
 * operation, and bits 9 to 14 hold that operation's node. Bits 15 to 22 count incarnations: a client continues as
 * a new process after an indeterminate operation. Bits 23 to 30 hold the option of the pending operation.
 */

const PENDING = 1 << 8
const OPTION = 0xff << 23

export const workloadPosition = (word: number): number => word & 0xff
export const isPending = (word: number): boolean => (word & PENDING) !== 0
export const pendingNode = (word: number): number => (word >> 9) & 63
export const incarnationOf = (word: number): number => (word >> 15) & 0xff
export const pendingOption = (word: number): number => word >> 23
/** The number of entries that the client has invoked. */
export const invokedCount = (word: number): number => workloadPosition(word) + Number(isPending(word))

export const withPending = (word: number, node: number): number => (word & ~(63 << 9)) | PENDING | (node << 9)
export const withOption = (word: number, option: number): number => (word & ~OPTION) | (option << 23)
/** Finishes the pending operation. Clearing its node and option merges states that differ only in those. */
export const end = (word: number): number => (word & ~(PENDING | (63 << 9) | OPTION)) + 1
export const abandon = (word: number): number => end(word) + (1 << 15)
