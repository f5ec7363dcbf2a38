/** Exports for other folders. They are not part of the public `index.ts`. */
export { vacuityOf, vacuousResult } from './vacuity.js'
