/** The exhaustive search of one target in a worker, with its threads, checkpoints and spill file. `check` and `exhaust` share it. */
export { sizeText } from './worker.js'
