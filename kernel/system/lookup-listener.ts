/** Lets a thread learn which handler calls its work depends on, whether or not their results were cached. */
import type { Reactions } from './reactions.js'

/** `first` is the id of the call's first reaction, and `now` the reading of the node's clock. */
export type LookupListener = (reactions: Reactions, first: number, now: number) => void

export const lookups: { listener: LookupListener | undefined } = { listener: undefined }
