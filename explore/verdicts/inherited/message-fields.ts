/** Learns which fields the messages of a base have from its random runs, since neither a base nor a copy declares them. */
import { getOrInsert } from '../../../kernel/base/index.js'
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

  /** Whether the base sends this type of message, and no run gave it one of these fields. Runs are made only as needed. */
  areExceededBy(message: object): boolean {
    const { type } = message as { readonly type: string }
    const isCovered = (): boolean => Object.keys(message).every((field) => this.#byType.get(type)?.has(field))
    // The search of the base reports its errors.
    while (!isCovered() && this.#runs < RUNS.count) catchModelError(() => this.#learnFromRun(this.#runs++))
    return this.#byType.has(type) && !isCovered()
  }

  #learnFromRun(index: number): void {
    this.#system ??= this.createSystem()
    const { messages } = this.#system
    walk(this.#system, seededSource(`message fields ${index}`), RUNS.depth)
    for (; this.#noted < messages.size; this.#noted++) {
      const fields = getOrInsert(this.#byType, messages.typeOf(this.#noted), () => new Set<string>())
      for (const field of Object.keys(messages.bodyOf(this.#noted))) fields.add(field)
    }
  }
}
