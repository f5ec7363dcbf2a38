/**
 * Property kinds, and the suites that bind properties to a protocol. Importing this module loads every model, so the
 * command line and the package's main entry import the individual files.
 */

export { catalogue } from './catalogue.js'
export type { ExhaustiveOptions } from './exhaustive.js'
export { consistencyLattice, isolationLattice, type Pinned } from './lattices/index.js'
export { eventually, eventuallyAlways, isLiveness, leadsTo, type RelativeView } from './liveness.js'
export { type MachineProperty, type MachineSuite, machineSuite } from './machine-suite.js'
export { forEachNodeStep, neverDecreases, writtenOnce } from './node-steps.js'
export type { Past } from './past.js'
export {
  type AnyProperty,
  always,
  finallyHolds,
  forEachNode,
  forEachPair,
  history,
  none,
  type Property,
  type PropertyOptions,
  sometimes,
} from './property.js'
export { refines } from './refinement.js'
export { propertiesOf } from './shipped.js'
export { actorSpecs, machineSpecs } from './specs/index.js'
export { everyStep } from './step.js'
export { expectationOf, type PlantedBug, propertiesFor, type Suite, suite } from './suite.js'
