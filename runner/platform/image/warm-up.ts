/**
 * Delays V8's optimising compiler during the first seconds of a check. A short check calls many functions a few thousand
 * times each, and compiling them costs more than it saves. A long check needs the compiler, so the delay then ends.
 * No result depends on this.
 */
import { setFlagsFromString } from 'node:v8'

/** Most quick checks end within their delay, too soon for the compiler to pay for itself. */
const DELAY_MS = { quick: 20_000, usual: 5_000 }
/** The bytes of bytecode that a function executes before V8 considers optimising it. `usual` is the default of Node 20. */
const INTERRUPT_BUDGET = { delayed: 1_000_000, usual: 67_584 }

/**
 * Applies to all threads of the process. Call it before compiling the image, because V8 rejects a code cache that was
 * written under other flags. `beforeEnd` is the last chance to write that cache.
 */
export function delayOptimisation(beforeEnd: () => void): void {
  // Later versions of V8 have other flags, and a cheaper compiler for such code.
  if (!process.versions.node.startsWith('20.') || process.execArgv.join().includes('interrupt-budget')) return
  setFlagsFromString(`--interrupt-budget=${INTERRUPT_BUDGET.delayed}`)
  const end = (): void => {
    beforeEnd()
    setFlagsFromString(`--interrupt-budget=${INTERRUPT_BUDGET.usual}`)
  }
  setTimeout(end, process.argv.includes('--quick') ? DELAY_MS.quick : DELAY_MS.usual).unref()
}
