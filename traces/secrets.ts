/** Masks the secrets of a trace before it is shown. */
import { maskData, rememberEnvironment, rememberSecretsIn } from '../kernel/base/secrets/index.js'
import type { Trace } from './trace.js'

/** Returns the same object if it holds no secret. Any other result is for display only, and does not replay. */
export function maskTrace(trace: Trace): Trace {
  const { config, nodes, initially, steps } = trace
  rememberEnvironment()
  rememberSecretsIn(config, true)
  const changedFields = steps.flatMap(({ changes }) =>
    changes.map(({ path, after }) => path.reduceRight<unknown>((inner, key) => ({ [String(key)]: inner }), after)),
  )
  rememberSecretsIn([nodes, initially, steps, changedFields], false)
  return maskData(trace)
}
