/** Remedies: configuration patches that may restore a violated property. The runner rechecks each one before it reports it. */

/** Fields that replace those of the failing configuration. A remedy changes settings, never the workload or the faults. */
export type Remedy<Config> = Partial<Config>

/** Remedies in order of preference, or a function that derives them from the failing configuration. */
export type Remedies<Config> = readonly Remedy<Config>[] | ((config: Config) => readonly Remedy<Config>[])

export interface RemedyOptions<Config> {
  /**
   * Patches to try when the property is violated. The first one that passes a recheck is reported as the fix.
   *
   *     always<View>('charged once', chargedOnce, { remedies: [{ deduplicates: true }] })
   */
  readonly remedies?: Remedies<Config>
  /** Explains why no setting restores the property. Reported only if no remedy passes the recheck. */
  readonly limitation?: string | ((config: Config) => string | undefined)
}

/** `RemedyOptions` as stored on a property, with the configuration type erased. */
export interface DeclaredRemedies {
  readonly remedies?: readonly object[] | ((config: never) => readonly object[])
  readonly limitation?: string | ((config: never) => string | undefined)
}
