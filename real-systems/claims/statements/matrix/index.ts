/** The systems of the matrix, in the order in which it lists them. */
import { consensusSystems } from './consensus.js'
import { databaseSystems } from './databases.js'
import { leaderlessSystems } from './leaderless.js'
import { pipelineSystems } from './pipelines.js'
import type { MatrixSystem } from './row.js'
import { shardedSystems } from './sharded.js'
import { warehouseSystems } from './warehouses.js'

export const matrixSystems: readonly MatrixSystem[] = [
  consensusSystems,
  databaseSystems,
  shardedSystems,
  leaderlessSystems,
  pipelineSystems,
  warehouseSystems,
].flat()
export {
  type CapLabel,
  COLUMN_FAULTS,
  type MatrixQuestion,
  type MatrixRow,
  type MatrixSystem,
  QUESTIONS,
  type SafetyCell,
  type SafetyQuestion,
} from './row.js'
