/** Web storage, which is refused when it is used. */
import { globalStandIn } from '../core.js'

/** Node has none without the flag `--localstorage-file`. */
export const localStorage = undefined
export const sessionStorage: object = Object.create(globalStandIn('Storage').prototype)
