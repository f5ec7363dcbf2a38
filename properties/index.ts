/** Property kinds, the suites that bind properties to a protocol, and the catalogue. In a script or a test, importing it loads every model. */

export {
  type AnyProperty,
  always,
  type ExhaustiveOptions,
  eventually,
  eventuallyAlways,
  everyStep,
  expectationOf,
  finallyHolds,
  forEachNode,
  forEachNodeStep,
  forEachPair,
  history,
  isLiveness,
  leadsTo,
  type MachineProperty,
  type MachineSuite,
  machineSuite,
  neverDecreases,
  noDeadlock,
  none,
  type Past,
  type PlantedBug,
  type Property,
  type PropertyOptions,
  propertiesFor,
  type RelativeView,
  refines,
  type Suite,
  script,
  sometimes,
  suite,
  writtenOnce,
} from './kinds/index.js'
export { consistencyLattice, isolationLattice, type Pinned } from './oracles/lattices/index.js'
export { propertiesOf } from './shipped.js'
export { actorSpecs, catalogue, machineSpecs } from './shipped-suites.js'
