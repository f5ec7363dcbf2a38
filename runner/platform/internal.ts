/** Lower-level names, for the leaves that repeat or divide the work of a command. */
export { fileFingerprint, isRegularFile } from './file-status.js'
export { BUILD } from './package-paths.js'
export { createLogRedactor } from './secrets.js'
