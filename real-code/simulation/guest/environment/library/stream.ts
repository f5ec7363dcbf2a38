/** `node:stream` for the other parts, which extend its classes without their types. */

export const streamModule = require('node:stream')
