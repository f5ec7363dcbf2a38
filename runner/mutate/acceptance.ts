/** Validates the `accepted` entries of a suite, and matches them with survivors and with handlers that were never called. */
import type { Suite } from '../../properties/kinds/index.js'
import { UsageError } from '../platform/errors.js'
import type { MutantOutput, UnusedAcceptance } from './result.js'

interface Acceptance {
  readonly differs: readonly string[]
  readonly because: string
}

const UNCALLED = ': never called'

/** The id by which a suite accepts that no configuration calls this handler. */
export const uncalledHandlerId = (handler: string): string => `${handler}${UNCALLED}`

const isTextList = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((each) => typeof each === 'string')

export class Acceptances {
  readonly #byId = new Map<string, Acceptance>()
  /** Whether the entries were written for another protocol, in which case none of them applies. */
  readonly #isForeign: boolean

  /** Throws `UsageError` for a malformed entry. */
  constructor({ protocol, accepted }: Suite) {
    this.#isForeign = accepted !== undefined && accepted.protocol !== protocol
    const entries = accepted?.entries ?? []
    const fail = (expected: string, got: unknown): never => {
      throw new UsageError(`${protocol.name}: expected ${expected}, got ${JSON.stringify(got)}`)
    }
    if (!Array.isArray(entries as unknown)) fail('`accepted` to be a list of { mutants, because }', entries)
    for (const entry of entries) {
      const { mutants, differs = [], because, ...rest } = entry ?? {}
      if (!isTextList(mutants) || !isTextList(differs) || Object.keys(rest).length > 0)
        fail('each entry of `accepted` to be { mutants: [id, …], differs?: [field, …], because }', entry)
      if (typeof because !== 'string' || because.trim() === '')
        fail('a reason in `because` for accepting a survivor', entry)
      for (const id of mutants) {
        if (this.#byId.has(id)) fail('each mutant once in `accepted`', `${id} twice`)
        this.#byId.set(id, { differs, because })
      }
    }
  }

  /** Returns the reason if the suite accepts the mutant with these differences, or else the differences that are not covered. */
  match(
    id: string,
    differs: readonly string[],
  ): { readonly because: string } | { readonly exceeding: string[] } | undefined {
    const acceptance = this.#isForeign ? undefined : this.#byId.get(id)
    if (acceptance === undefined) return undefined
    const exceeding = differs.filter((field) => !acceptance.differs.includes(field))
    return exceeding.length === 0 ? { because: acceptance.because } : { exceeding }
  }

  /**
   * Returns the accepted ids that match nothing. Such an entry would hide a gap that opens later, for example when a
   * property is removed. `uncalled` lists the handlers that were never called. `isInScope` tells whether the selected
   * mutants and configurations cover an id, so that its absence means that it does not exist.
   */
  unused(
    mutants: readonly MutantOutput[],
    uncalled: readonly string[],
    isInScope: (id: string) => boolean,
  ): UnusedAcceptance[] {
    return [...this.#byId.keys()].flatMap((id): UnusedAcceptance[] => {
      if (this.#isForeign) return [{ id, cause: 'other-protocol' }]
      if (uncalled.some((handler) => uncalledHandlerId(handler) === id)) return []
      const status = mutants.find((mutant) => mutant.id === id)?.status
      if (status === undefined)
        return isInScope(id) ? [{ id, cause: id.endsWith(UNCALLED) ? 'not-uncalled' : 'no-such-mutant' }] : []
      return status === 'violation' || status === 'witness-lost' || status === 'crash' ? [{ id, cause: 'caught' }] : []
    })
  }
}
