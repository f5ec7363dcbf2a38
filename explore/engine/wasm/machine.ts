/** What may happen in a state of a plain machine: each action says by what it reads which words of the row it writes. */

import { hasMissed, NO_NUMBER } from './asks'
import { own } from './own'
import { ACTIONS, CHILD, CONSTRAINT, PARENT } from './places'
import { copyRow } from './rows'
import { found, foundKey } from './search'
import { answerFor, answerOf } from './trees'

/** The outcome of an action that cannot happen, and the one of a constraint that is not met. */
const DISABLED: u32 = 1
/** A write: a word, the bits that stay, and those that are set. */
const WRITE: usize = 12

/** Adds what one step leads to from the state in the parent's row. Gives how many steps there are. */
export function expandMachine(): u32 {
  const row = own + PARENT
  const child = own + CHILD
  const actions = load<u32>(ACTIONS)
  const constraint = load<u32>(CONSTRAINT)
  let taken: u32 = 0
  for (let action: u32 = 0; action < actions; action++) {
    const outcome = answerOf(action, row)
    if (outcome <= DISABLED) continue
    // Whether it was ever taken, and how many ways it has to go; then of each how many writes, and these.
    let way = <usize>outcome + 8
    // It is written once: the other threads read what lies beside it.
    if (load<u32>(outcome) === 0) store<u32>(outcome, 1)
    for (let ways = load<u32>(outcome, 4); ways > 0; ways--) {
      copyRow(row, child)
      const end = way + 4 + <usize>load<u32>(way) * WRITE
      for (let write = way + 4; write < end; write += WRITE) {
        const word = child + load<usize>(write)
        store<u32>(word, (load<u32>(word) & load<u32>(write, 4)) | load<u32>(write, 8))
      }
      way = end
      if (constraint !== NO_NUMBER && answerOf(constraint, child) <= DISABLED) continue
      if (hasMissed) return taken
      found(child)
      taken++
    }
  }
  return taken
}

/** Of a way that a narrow machine has to go which bits of the key stay, and which are set. */
const WAY: usize = 16

/** The same for a machine whose rows are keys. */
export function expandNarrow(key: u64): u32 {
  const actions = load<u32>(ACTIONS)
  let taken: u32 = 0
  for (let action: u32 = 0; action < actions; action++) {
    const outcome = answerFor(action, key, own + PARENT)
    if (outcome <= DISABLED) continue
    if (load<u32>(outcome) === 0) store<u32>(outcome, 1)
    const ways = load<u32>(outcome, 4)
    const end = <usize>outcome + 8 + <usize>ways * WAY
    for (let way = <usize>outcome + 8; way < end; way += WAY) foundKey((key & load<u64>(way)) | load<u64>(way, 8))
    taken += ways
  }
  return taken
}
