/** Lower-level names, for the leaves that repeat or divide the work of a command. */
export { IMPORT_SCAN } from './model-files.js'
export type { ProgramSources } from './program-sources.js'
export { loadedPrograms } from './program-sources.js'
