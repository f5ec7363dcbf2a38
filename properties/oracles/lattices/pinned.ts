/** Derives the expectation for each level of a lattice from the levels that are pinned for a configuration. */

import { checkOptionNames } from '../../../kernel/base/index.js'
import type { ConditionOptions, ConfigIn } from '../../kinds/conditions.js'

/** The known levels of one configuration. */
export interface Pinned<Level extends string> {
  /** The strongest levels that hold. These and what they imply are expected to hold, all others to be refuted. */
  readonly strongest: readonly Level[]
  /** Levels that the workload cannot violate. They are not checked. */
  readonly untested?: readonly Level[]
  /**
   * The weakest levels that are certain to be refuted, along with all stronger ones. Levels between these and `strongest`
   * have no expectation. Default: every level that `strongest` does not imply.
   */
  readonly broken?: readonly Level[]
  /** Levels that can be refuted, but too rarely for a short check. They may be violated. Only for pins that a function returns. */
  readonly rare?: readonly Level[]
  /** Explains the violations of `rare`. Default: `because`. */
  readonly rareBecause?: string
  /** Explains why no stronger level holds. Default: a sentence that names the strongest one. */
  readonly because?: string
}

/**
 * Pins by configuration name, or as a function of the fields. The function returns `undefined` to skip the levels, and
 * `null` to check them without an expectation.
 */
export type Pins<Level extends string, Config = never> =
  Readonly<Record<string, Pinned<Level>>> | ((config: Config) => Pinned<Level> | null | undefined)

/** Returns the `only` and `refuted` options of each level. */
export function expectations<Level extends string, View>(
  levels: readonly Level[],
  pinned: Pins<Level, ConfigIn<View>>,
  implies: (stronger: Level, weaker: Level) => boolean,
  knownLevel: (name: unknown) => Level,
): ConditionOptions<View>[] {
  const pins =
    typeof pinned === 'function'
      ? oncePerConfig((config: ConfigIn<View>) => {
          const pin = pinned(config)
          return pin && withKnownLevels(pin, knownLevel)
        })
      : Object.fromEntries(Object.entries(pinned).map(([config, pin]) => [config, withKnownLevels(pin, knownLevel)]))
  return levels.map((level) => expectation<Level, View>(level, pins, implies))
}

function withKnownLevels<Level extends string>(
  pin: Pinned<Level>,
  knownLevel: (name: unknown) => Level,
): Pinned<Level> {
  checkOptionNames<Pinned<string>>('pinned levels', pin, {
    strongest: 0,
    untested: 0,
    broken: 0,
    rare: 0,
    rareBecause: 0,
    because: 0,
  })
  const { strongest, untested, broken, rare } = pin
  return {
    ...pin,
    strongest: strongest.map(knownLevel),
    ...(untested && { untested: untested.map(knownLevel) }),
    ...(broken && { broken: broken.map(knownLevel) }),
    ...(rare && { rare: rare.map(knownLevel) }),
  }
}

/** Memoised, because every level queries the same configuration. */
function oncePerConfig<Config, Pin>(pinned: (config: Config) => Pin): (config: Config) => Pin {
  const known = new Map<Config, Pin>()
  return (config) => {
    if (!known.has(config)) known.set(config, pinned(config))
    return known.get(config)!
  }
}

function expectation<Level extends string, View>(
  level: Level,
  pinned: Pins<Level, ConfigIn<View>>,
  implies: (stronger: Level, weaker: Level) => boolean,
): ConditionOptions<View> {
  const fails = ({ strongest }: Pinned<Level>) => !strongest.some((held) => implies(held, level))
  if (typeof pinned === 'function')
    return {
      only: (config) => {
        const pin = pinned(config)
        return pin === null || (pin !== undefined && !pin.untested?.includes(level))
      },
      expectation: (config) => {
        const pin = pinned(config)
        return pin?.rare?.includes(level)
          ? { type: 'may-be-violated', because: pin.rareBecause ?? reasonOf(pin) }
          : undefined
      },
      refuted: (config) => {
        const pin = pinned(config)
        if (!pin || pin.rare?.includes(level)) return null
        if (!fails(pin)) return undefined
        return pin.broken?.some((weaker) => implies(level, weaker)) === false ? null : reasonOf(pin)
      },
    }
  const checked = Object.entries(pinned).filter(([, { untested = [] }]) => !untested.includes(level))
  const failing = checked.filter(([, pin]) => fails(pin))
  return {
    only: checked.map(([config]) => config),
    refuted: Object.fromEntries(failing.map(([config, pin]) => [config, reasonOf(pin)])),
  }
}

function reasonOf({ strongest, because }: Pinned<string>): string {
  if (because !== undefined) return because
  return strongest.length === 0
    ? 'no level holds in this configuration'
    : `the strongest level that holds is ${strongest.join(', and ')}`
}
