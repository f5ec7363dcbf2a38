/** The property language and the catalogue. It reaches every model, so code that needs no model imports `kinds/index.ts`. */

export * from './kinds/index.js'
export { consistencyLattice, isolationLattice, type Pinned } from './oracles/lattices/index.js'
export { propertiesOf } from './shipped.js'
export { actorSpecs, catalogue, machineSpecs } from './shipped-suites.js'
