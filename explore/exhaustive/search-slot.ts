/** Holds a breadth-first search that hit its state limit, so that a search of the same model with a higher limit can continue it. */
import type { AnyProtocol } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/index.js'
import type { ProtocolSearchOptions } from './model/protocol-instance.js'
import { searchOf } from './sound-search.js'

type Search = ReturnType<typeof searchOf>

export class SearchSlot {
  #paused: Search | undefined
  /** Whether a search that is opened from now on stays in the slot when it is released. */
  keepsSearch = false
  /** The memory of the paused search is about proportional to this count. */
  handlerCalls = 0

  /** Like `searchOf`. All calls must have the same model, configuration and reductions. */
  open(protocol: AnyProtocol, properties: readonly AnyProperty[], given: ProtocolSearchOptions): Search {
    const onPause = (): void => {
      this.#paused = search
      this.handlerCalls = search.report().handlerCalls
    }
    const options = { ...given, onPause: this.keepsSearch ? onPause : undefined }
    const extended = this.#paused?.extend(properties, options) ? this.#paused : undefined
    if (extended !== undefined) this.#paused = undefined
    this.clear()
    const search = extended ?? searchOf(protocol, properties, options)
    return search
  }

  get isEmpty(): boolean {
    return this.#paused === undefined
  }

  clear(): void {
    this.#paused?.release()
    this.#paused = undefined
  }
}
