/**
 * Tells whether a message of a changed model has fields that the base's messages of that type lack. `conditions.ts`
 * needs to know, because a fault on such a message has no exact counterpart in the base. The fields of messages are not
 * declared at run time, so those of the base are learnt from its random runs.
 */
import { catchModelError, type System } from '../../../kernel/index.js'
import { seededSource } from '../../walks/seeded-source.js'
import { walk } from '../../walks/walk.js'

const RUNS = { count: 200, depth: 200 }

export class MessageFields {
  readonly #byType = new Map<string, Set<string>>()
  #system: System | undefined
  #runs = 0
  /** The number of the system's envelopes whose fields are noted. */
  #noted = 0

  constructor(private readonly createSystem: () => System) {}

  /**
   * Whether the base sends this type of message, and `message` has a field that it had in none of the base's runs. Runs
   * are made only until all the fields have been seen.
   */
  areExceededBy(message: object): boolean {
    const { type } = message as { readonly type: string }
    const isCovered = (): boolean => Object.keys(message).every((field) => this.#byType.get(type)?.has(field))
    // An error of the base is ignored here. If it matters, the search of the base meets it too, and reports it.
    while (!isCovered() && this.#runs < RUNS.count) catchModelError(() => this.#learnFromRun(this.#runs++))
    return this.#byType.has(type) && !isCovered()
  }

  #learnFromRun(index: number): void {
    this.#system ??= this.createSystem()
    const { messages } = this.#system
    walk(this.#system, seededSource(`message fields ${index}`), RUNS.depth)
    for (; this.#noted < messages.size; this.#noted++) {
      const fields = this.#byType.getOrInsertComputed(messages.typeOf(this.#noted), () => new Set<string>())
      for (const field of Object.keys(messages.bodyOf(this.#noted))) fields.add(field)
    }
  }
}
