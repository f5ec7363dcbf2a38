/** Finds the line of the model that most often lists the members of a spread value, which makes a result depend on all of them. */
import type { SourceLocation } from '../../base/errors.js'
import { captureStack, findUserFrame } from '../../user-code/location.js'
import { callUnguarded, guardState } from '../../user-code/scope.js'

/** A stack trace costs as much as a hundred listings. It is a prime, so that the samples do not follow a cycle of the actions. */
const SAMPLE_INTERVAL = 1009

export interface ListingSite {
  readonly location: SourceLocation
  /** Whether the members were listed for a callback that may have effects. */
  readonly hasDoubt: boolean
  /** An estimate. */
  listings: number
}

export class Listings {
  #count = 0
  readonly #sites = new Map<string, ListingSite>()

  /** Ignores what runs without the guards, such as the copy that finds unreached lines. */
  note(hasDoubt: boolean): void {
    if (guardState.scope === undefined || ++this.#count % SAMPLE_INTERVAL !== 0) return
    const location = callUnguarded(() => findUserFrame(captureStack(this.note)))
    if (location === undefined) return
    const site = this.#sites.getOrInsert(`${location.file}:${location.line}`, { location, hasDoubt, listings: 0 })
    site.listings += SAMPLE_INTERVAL
  }

  get commonest(): ListingSite | undefined {
    return [...this.#sites.values()].toSorted((a, b) => b.listings - a.listings)[0]
  }
}
