/** Sets, Maps and Lists in `anyValue`, spread over their members for exhaustive search. */
export { type Encoding, improveEncoding, spreaderFor, spreadListsOf, spreadValuesOf } from './encoding.js'
