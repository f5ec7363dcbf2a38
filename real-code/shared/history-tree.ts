/** A tree of input histories with their outputs. Running code cannot be copied, so a history stands for its state. */
import { hash } from 'node:crypto'
import { KernelBug } from '../../kernel/index.js'

/** One input of a node with its output. */
export interface RecordedInput<Step> {
  /** A digest of the whole history, or of the memory that it leaves. */
  readonly key: string
  readonly parent: Step | undefined
  readonly input: string
  /** Kept as text, to compare with each replay. */
  readonly outputText: string
}

const digestOf = (text: string): string => hash('sha1', text, 'base64url').slice(0, 14)

/** Returns the key of the history that continues `parent` with `input`. It is the same in every thread. */
export const historyKeyOf = (parent: { readonly key: string } | undefined, input: string): string =>
  digestOf(`${parent?.key} ${input}`)

/** Lists the steps from the start of the node up to `last`. */
export function stepsUpTo<Step extends RecordedInput<Step>>(last: Step | undefined): Step[] {
  const steps: Step[] = []
  for (let step = last; step !== undefined; step = step.parent) steps.push(step)
  return steps.reverse()
}

/** Returns the index of the first step whose replayed output differs from the recorded one, or -1. */
export const firstDivergence = (steps: readonly RecordedInput<unknown>[], outputs: readonly string[]): number =>
  steps.findIndex(({ outputText }, i) => outputText !== outputs[i])

/** Keys are digests, and every lookup compares the digested text as well, so a collision cannot merge two states. */
export class HistoryTree<Step extends RecordedInput<Step>> {
  private readonly steps = new Map<string, Step>()
  /** The snapshot behind each key that stands for a memory. */
  private readonly snapshots = new Map<string, string>()

  get size(): number {
    return this.steps.size
  }

  find(key: string): Step | undefined {
    return this.steps.get(key)
  }

  /** Returns the oldest step that matches. It visits every step, so it is only for errors. */
  search(matches: (step: Step) => boolean): Step | undefined {
    return [...this.steps.values()].find(matches)
  }

  /** Whether the step represents all histories that leave its memory. */
  isRepresentative({ key }: Step): boolean {
    return this.snapshots.has(key)
  }

  protected add(step: Step): void {
    this.steps.set(step.key, step)
  }

  /** Returns the step with this key, which must be the one for `input` after `parent`. */
  protected known(key: string, parent: Step | undefined, input: string): Step | undefined {
    const step = this.steps.get(key)
    if (step !== undefined && (step.parent?.key !== parent?.key || step.input !== input))
      throw new KernelBug(`two input histories have the digest ${key}`)
    return step
  }

  /** Returns the step that represents a memory. If there is none yet, `create` makes it with the given key. */
  protected representing(snapshot: string, create: (key: string) => Step): Step {
    const key = digestOf(snapshot)
    if (!this.steps.has(key)) {
      this.steps.set(key, create(key))
      this.snapshots.set(key, snapshot)
    }
    if (this.snapshots.get(key) !== snapshot) throw new KernelBug(`two memories have the digest ${key}`)
    return this.steps.get(key)!
  }
}
