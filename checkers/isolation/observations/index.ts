/**
 * From whom did each transaction read, and which single reads are wrong whatever the order of the transactions?
 *
 * Values are matched with the writes that left them; of lists the longest read shows the order of the appends. Source:
 * Kingsbury & Alvaro, "Elle: inferring isolation anomalies from experimental observations" (2020). Assumes that each
 * element is appended to a list once; a value that several wrote to a register is left open. O(steps + elements of
 * lists). Read next: `observations.ts`, which all other folders build on, then `observe.ts`.
 */
export { readsByKey, startsOf, writersByKey } from './by-key.js'
export type { AccessAt, Flaw, FlawName } from './flaws.js'
export { AMBIGUOUS_WRITER, INITIAL, NEVER, NONE, type Observations, type TransactionHistory } from './observations.js'
export { observe } from './observe.js'
export { finalWrite, readAt, writtenBy } from './steps.js'
