/**
 * For processes that run tests. These keep all cores busy with code that runs only briefly, so what V8 compiles and collects in the
 * background costs more than it saves. Other versions of Node than 20 have other flags.
 */
import { isThorough } from './thorough.js'

export const V8_FLAGS: readonly string[] =
  process.versions.node.startsWith('20.') && !isThorough
    ? ['--interrupt-budget=600000', '--no-turbo-inlining', '--single-threaded-gc', '--min-semi-space-size=16']
    : []
