/** Operations on immutable values. */
export { describeNonBoolean, describeValue, ignoreRejection, UPGRADE_IMMUTABLE } from './describe.js'
export { fieldsOf, type Gettable } from './digest.js'
export { type FormDifference, findFormDifference } from './form-difference.js'
export { createRename, type Rename } from './rename.js'
export { isSame } from './same.js'
