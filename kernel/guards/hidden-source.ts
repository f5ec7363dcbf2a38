/**
 * Refuses code whose source positions tsx hides. When an ES module imports a CommonJS file, tsx may run the compiled code
 * under the address `data:text/javascript,<code>?filePath=<path>`. That address holds no source map, and Node finds none
 * for it. Without a position, the guards cannot tell a mistake from an idiom, and would let it pass.
 */
import { ModelError } from '../errors.js'

/** Returns the path that an address of this form stands for, or undefined for any other address. */
export function hiddenPathOf(address: string): string | undefined {
  const path = address.startsWith('data:') ? /\?filePath=(.+)$/.exec(address)?.[1] : undefined
  return path && decodeURIComponent(path).replaceAll('\\', '/').replace(/\?.*/, '')
}

export function refuseHiddenSource(file: string): never {
  throw new ModelError(
    file,
    'cannot be checked for mistakes, because tsx hides the source lines of a CommonJS file that an ES module imports. ' +
      'Give this file and the files that import it the same extension (all .ts or all .mts), or pass the path of the model file instead of its suite',
  )
}
