/** Shields a call of fast-check from `fc.configureGlobal`, so that a result depends only on its seed and options. */

/** The module is an argument, because this folder and pages do not load it. */
interface FastCheck<Settings> {
  readConfigureGlobal(): Settings
  configureGlobal(settings: Settings): void
  resetConfigureGlobal(): void
}

/**
 * Runs `action`, which must be synchronous, and then restores the user's settings. Explicit parameters would not be
 * enough: `fc.property` reads the global hooks when it is called, and an arbitrary reads the global sizes.
 */
export function withDefaultSettings<Settings, T>(fc: FastCheck<Settings>, action: () => T): T {
  const settings = fc.readConfigureGlobal()
  fc.resetConfigureGlobal()
  try {
    return action()
  } finally {
    fc.configureGlobal(settings)
  }
}
