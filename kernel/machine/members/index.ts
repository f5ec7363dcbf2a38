/** Sets and Maps in `anyValue`, spread over their members for exhaustive search. */
export { type Encoding, improveEncoding, spreaderFor, spreadValuesOf } from './encoding.js'
