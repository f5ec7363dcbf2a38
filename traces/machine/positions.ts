/** Tells the positions of a machine's processes from its data, given only its states. */
import type { Json } from '../../kernel/index.js'
import { BLOCK_VARIABLE, LABEL_VARIABLE } from '../../kernel/machine/processes/index.js'
import { valueWords } from '../render/words/value.js'

type StateJson = { readonly [variable: string]: Json }

export function withoutPositions(state: StateJson): StateJson {
  const { [LABEL_VARIABLE]: _, [BLOCK_VARIABLE]: offsets, ...data } = state
  return offsets === undefined ? state : data
}

/** The offsets within blocks mean nothing to a reader, who sees the step of a block in the name of its action. */
export function withoutBlockOffsets(state: StateJson): StateJson {
  const { [BLOCK_VARIABLE]: _, ...shown } = state
  return shown
}

/** Describes each process whose position differs: `r1 goes to Mark`. Without a state before, that is every process. */
export function movesBetween(before: StateJson | undefined, now: StateJson): string[] {
  if (now[BLOCK_VARIABLE] === undefined) return []
  return pairsOf(now, LABEL_VARIABLE).flatMap(([id, label]) => {
    const entryIn = (state: StateJson | undefined, variable: string): Json | undefined =>
      pairsOf(state, variable).find(([key]) => JSON.stringify(key) === JSON.stringify(id))?.[1]
    const [process, earlier] = [valueWords(id), entryIn(before, LABEL_VARIABLE)]
    if (earlier === label)
      return entryIn(before, BLOCK_VARIABLE) === entryIn(now, BLOCK_VARIABLE) ? [] : `${process} continues in ${label}`
    return `${process} ${label === 'done' ? 'is done' : `${earlier === undefined ? 'is at' : 'goes to'} ${label}`}`
  })
}

const pairsOf = (state: StateJson | undefined, variable: string): readonly (readonly [Json, Json])[] =>
  (state?.[variable] as { readonly $map?: readonly (readonly [Json, Json])[] } | null | undefined)?.$map ?? []
