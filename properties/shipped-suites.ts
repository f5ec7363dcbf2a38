/**
 * The shipped suites. Loading them all takes longer than a small check, so the image of the command line replaces this module
 * by runner/loading/suites-on-demand.ts, which must export the same names.
 */
import { catalogue } from './catalogue.js'
import type { Suite } from './kinds/suite-types.js'
import { actorSpecs, machineSpecs } from './suites/specs/index.js'

export { actorSpecs, catalogue, machineSpecs }

/** Returns at least the suite of this protocol. If there is none, it returns all, so that an error can suggest a name. */
export const suitesAround = (_protocol: string): readonly Suite[] => [...catalogue, ...actorSpecs]
