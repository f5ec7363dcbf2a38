/** What other folders know of processes: the variables that hold their positions. */
export { BLOCK_VARIABLE, LABEL_VARIABLE } from './position.js'
