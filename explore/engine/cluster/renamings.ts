/** Ways to rename the nodes of a cluster, as the engine takes them. */
import type { System } from '../../../kernel/index.js'
import type { WordChanges } from './changes.js'
import type { ClientWords } from './clients.js'
import type { Environment } from './environment.js'
import type { TimedLocals } from './timed.js'

/** One way to rename: where each node goes, and what ids become. */
export interface Renaming {
  readonly permutation: readonly number[]
  readonly inverse: readonly number[]
  local(id: number): number
  envelope(id: number): number
  observers(id: number): number
  /** The word at a place of a state that is neither a node's nor in flight. */
  environmentWord(state: readonly number[], place: number): number
}

interface Parts {
  readonly system: System
  readonly changes: WordChanges
  readonly locals: TimedLocals
  readonly clients: ClientWords
  readonly environment: Environment
  readonly learn: (envelope: number) => void
}

/** For each of them the changes that it makes, and where nodes go (see `forms` of the engine). */
export function renamingsIn(renamings: readonly Renaming[], parts: Parts): number[] {
  const { system, changes, locals, clients, environment, learn } = parts
  const { at } = system
  return renamings.flatMap((renaming, i) => {
    const change = (what: string, rename: (value: number) => number) => changes.idOf(`rename ${i} ${what}`, rename)
    /** Of words that stand from a place of a state on. */
    const renamed = (words: readonly number[], first: number): number[] => {
      const state = [...Array<number>(first).fill(0), ...words]
      return words.map((_, place) => renaming.environmentWord(state, first + place))
    }
    const message = (envelope: number) => {
      const after = renaming.envelope(envelope)
      learn(after)
      return after
    }
    return [
      change('node', (local) => locals.idOf(renaming.local(locals.localOf(local)), locals.nowOf(local))),
      change('message', message),
      change('observers', (value) => renaming.observers(value)),
      change('clients', (value) => clients.idOf(renamed(clients.wordsOf(value), at.clients))),
      change('environment', (value) => environment.idOf(renamed(environment.wordsOf(value), at.partition))),
      ...renaming.permutation,
      ...renaming.inverse,
    ]
  })
}
