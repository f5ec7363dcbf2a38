/** Decides whether a thread can check an edited model as a new thread would, and clears it for that. */
import { getHeapStatistics } from 'node:v8'
import { forgetModels } from '../../../kernel/base/index.js'
import { installGuards } from '../../../kernel/guards/index.js'
import { hookIterators, hookSetOperations } from '../../../kernel/guards/slips/index.js'
import { trackModelModules } from '../../compiler/reloadable-modules.js'
import { captureGlobalState, findGlobalChange } from './global-state.js'

export {
  arePackagesUnchanged,
  type PackageFingerprints,
  packageFingerprints,
} from '../../compiler/reloadable-modules.js'

/** Earlier versions of a model stay in memory, and must leave the next check most of the heap. */
const HEAP_SHARE_MAX = 1 / 4

/** Forgets the models that the thread has loaded. Returns a reason if the thread must be replaced instead. */
export type ThreadReset = () => string | undefined

/** Call it before a model loads. */
export function prepareReloads(): ThreadReset {
  trackModelModules()
  // Hooks that came later would be taken for changes that the model has made.
  installGuards()
  hookIterators()
  hookSetOperations()
  const initial = captureGlobalState()
  return () => {
    const changed = findGlobalChange(initial)
    if (changed !== undefined) return `the model has changed ${changed}`
    if (!forgetModels()) return 'the model runs code that cannot be loaded again'
    const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics()
    return used > limit * HEAP_SHARE_MAX ? 'too much of the heap is in use' : undefined
  }
}
