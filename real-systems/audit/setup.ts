/** Checks on the effective settings of a subject. */
import type { Setup } from './subject.js'
import type { AnySystem } from './system.js'

export const findSettingConflict = ({ system, values, origins, version }: Setup): string | undefined =>
  system.conflict?.(values, (name) => origins[name] !== 'default', version)

export const whyInapplicable = (
  promise: AnySystem['promises'][number],
  { values, origins }: Setup,
): string | undefined => promise.inapplicable?.(values, (name) => origins[name] !== 'default')
