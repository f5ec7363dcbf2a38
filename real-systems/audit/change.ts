/** Enumerates candidate changes for a broken promise, smallest first. */
import { isVersionAtLeast, type SettingValue } from './setting.js'
import { findSettingConflict } from './setup.js'
import type { Setup } from './subject.js'
import type { AnyPromise } from './system.js'

export interface Change {
  readonly settings: Readonly<Record<string, SettingValue>>
  /** Version to upgrade to, if the change needs one. */
  readonly upgrade?: string
}

/** Every combination of proposed values that the system accepts. An upgrade counts as one more setting. */
export function changesFor(setup: Setup, promise: AnyPromise): Change[] {
  const { system, values, version } = setup
  let combinations: Change['settings'][] = [{}]
  for (const name of promise.settings) {
    const others = (system.settings[name]!.proposed ?? []).filter((value) => value !== values[name])
    combinations = [
      ...combinations,
      ...combinations.flatMap((each) => others.map((value) => ({ ...each, [name]: value }))),
    ]
  }
  const { newest } = system.versions
  const changes = combinations.flatMap((settings): Change[] => {
    const needed = Object.keys(settings).reduce(
      (least, name) => laterVersion(least, system.settings[name]!.since),
      version,
    )
    return [...new Set([needed, laterVersion(needed, newest)])].map((upgrade) =>
      upgrade === version ? { settings } : { settings, upgrade },
    )
  })
  return changes
    .filter((change) => sizeOf(change) > 0 && findSettingConflict(changedSetup(setup, change)) === undefined)
    .sort((a, b) => sizeOf(a) - sizeOf(b))
}

const laterVersion = (a: string, b = a): string => (isVersionAtLeast(a, b) ? a : b)

/** An upgrade weighs more than one setting, so that ties go to the change without it. */
const sizeOf = ({ settings, upgrade }: Change): number =>
  Object.keys(settings).length + (upgrade === undefined ? 0 : 1.5)

/** After an upgrade all other settings keep the values that they have now. */
export const changedSetup = (setup: Setup, { settings, upgrade }: Change): Setup => ({
  ...setup,
  version: laterVersion(setup.version, upgrade),
  values: { ...setup.values, ...settings },
  origins: { ...setup.origins, ...Object.fromEntries(Object.keys(settings).map((name) => [name, 'assumed'])) },
})
