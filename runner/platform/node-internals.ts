/** Checks for the private interfaces of Node that have no public replacement. */
import { UsageError } from './errors.js'

/** `isPresent` has an entry for each interface, by its name. `purpose` completes "Faultline cannot …". */
export function expectNodeInternals(purpose: string, isPresent: Readonly<Record<string, boolean>>): void {
  const missing = Object.keys(isPresent).filter((name) => !isPresent[name])
  if (missing.length > 0)
    throw new UsageError(
      `Faultline cannot ${purpose} on Node ${process.versions.node}, which lacks ${missing.join(' and ')}: use Node 26, or upgrade Faultline`,
    )
}
