/**
 * Property kinds, and the suites that bind properties to a protocol. Importing this module loads every model, so the
 * command line and the package's main entry import the individual files.
 */

export { catalogue } from './catalogue.js'
export { noDeadlock } from './kinds/deadlock/index.js'
export type { ExhaustiveOptions } from './kinds/exhaustive.js'
export { eventually, eventuallyAlways, isLiveness, leadsTo } from './kinds/liveness.js'
export { type MachineProperty, type MachineSuite, machineSuite } from './kinds/machine-suite.js'
export { forEachNodeStep, neverDecreases, writtenOnce } from './kinds/node-steps.js'
export type { Past } from './kinds/past.js'
export { always, finallyHolds, forEachNode, forEachPair, history, none, sometimes } from './kinds/property.js'
export type { AnyProperty, Property, PropertyOptions, RelativeView } from './kinds/property-types.js'
export { refines } from './kinds/refinement.js'
export { script } from './kinds/script.js'
export { everyStep } from './kinds/step.js'
export { expectationOf, propertiesFor, suite } from './kinds/suite.js'
export type { PlantedBug, Suite } from './kinds/suite-types.js'
export { consistencyLattice, isolationLattice, type Pinned } from './oracles/lattices/index.js'
export { propertiesOf } from './shipped.js'
export { actorSpecs, machineSpecs } from './suites/specs/index.js'
