/** What the benchmarks need of the kit for replicated data types. */
export { type Packet, Replica } from './replicated/replica.js'
export type { AnyReplicatedType } from './replicated/type.js'
