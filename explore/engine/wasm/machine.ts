/** Successor generation for plain machines. Each action's decision tree maps the fields it reads to its writes. */

import { DISABLED, groupCount, matchingRules, RULE_ACTION, RULE_DEFERRED, RULE_SET, ruleAt } from './action-index'
import { hasMissed, NO_NUMBER } from './host'
import { ACTIONS, CHILD, CONSTRAINT, FORM, NEXT, PARENT } from './memory-map'
import { copyRow } from './rows'
import { emitKey, emitKeys, emitRow } from './search'
import { cacheJudgedRules, judgedRules } from './step-cache'
import { isWatching, judgeKeyStep, judgeStep, setEvent } from './steps'
import { threadBase } from './thread-local'
import { evaluateTree, evaluateTreeOnKey } from './trees'

/** Write record: word offset, mask of the bits to keep, bits to set. For a positive mask, see `MOVE` in `kernel/machine/outcomes.ts`. */
const WRITE: usize = 12

/** Marks the event of a transition that leaves the constraint. It is judged, but its state is not stored. */
const EXIT: u32 = 1 << 30

/** As in `kernel/machine/members/slots.ts`. */
const BITS_PER_WORD: u32 = 30
/**
 * Record of a `Branching`: an unused flag, `NO_NUMBER`, the row offsets of the selector and of the first word, the number of words,
 * the address of the order, and then the masks. Entry `i` of the order has the rank of position `i` and the position of rank `i`,
 * in 16 bits each.
 */
const BRANCHING_MASKS: usize = 24

/** Emits the successors of the parent row and returns the number of transitions. */
export function expandMachine(): u32 {
  const row = threadBase + PARENT
  const actions = load<u32>(ACTIONS)
  let transitions: u32 = 0
  for (let action: u32 = 0; action < actions; action++) {
    const outcome = evaluateTree(action, row)
    if (outcome <= DISABLED) continue
    transitions += load<u32>(outcome, 4) === NO_NUMBER ? emitBranching(action, outcome) : emitOutcome(action, outcome)
    if (hasMissed) break
  }
  return transitions
}

/** Evaluates an action for each member that it may choose. They are sorted as the bits of their ranks. */
function emitBranching(action: u32, branching: usize): u32 {
  const row = threadBase + PARENT
  const selector = row + load<usize>(branching, 8)
  const members = row + load<usize>(branching, 12)
  const words = load<usize>(branching, 16)
  const order = load<usize>(branching, 20)
  // A machine has no other use for this row.
  const ranks = threadBase + FORM
  for (let word: usize = 0; word < words; word++) store<u32>(ranks + (word << 2), 0)
  for (let word: usize = 0; word < words; word++) {
    let bits = load<u32>(members + (word << 2)) & load<u32>(branching + (word << 2), BRANCHING_MASKS)
    for (; bits !== 0; bits &= bits - 1) {
      const rank = <u32>load<u16>(order + ((word * BITS_PER_WORD + ctz(bits)) << 2))
      const at = ranks + ((<usize>(rank >> 5)) << 2)
      store<u32>(at, load<u32>(at) | (1 << (rank & 31)))
    }
  }
  let transitions: u32 = 0
  for (let word: usize = 0; word < words; word++)
    for (let bits = load<u32>(ranks + (word << 2)); bits !== 0; bits &= bits - 1) {
      store<u32>(selector, <u32>load<u16>(order + (((word << 5) + ctz(bits)) << 2), 2) + 1)
      const outcome = evaluateTree(action, row)
      store<u32>(selector, 0)
      if (outcome > DISABLED) transitions += emitOutcome(action, outcome)
      if (hasMissed) return transitions
    }
  return transitions
}

/** Outcome record: coverage flag, branch count, then each branch's write count and writes. */
function emitOutcome(action: u32, outcome: usize): u32 {
  const row = threadBase + PARENT
  const child = threadBase + CHILD
  const constraint = load<u32>(CONSTRAINT)
  let transitions: u32 = 0
  let branch = outcome + 8
  // Write the flag only once: other threads read the same cache line.
  if (load<u32>(outcome) === 0) store<u32>(outcome, 1)
  for (let branches = load<u32>(outcome, 4); branches > 0; branches--) {
    copyRow(row, child)
    const end = branch + 4 + <usize>load<u32>(branch) * WRITE
    for (let write = branch + 4; write < end; write += WRITE) {
      const word = child + load<usize>(write)
      const keep = load<u32>(write, 4)
      if (<i32>keep > 0) store<u32>(word, load<u32>(row + (load<usize>(write, 8) << 2)))
      else store<u32>(word, (load<u32>(word) & keep) | load<u32>(write, 8))
    }
    branch = end
    const isExit = constraint !== NO_NUMBER && evaluateTree(constraint, child) <= DISABLED
    if (hasMissed) return transitions
    setEvent(isExit ? action | EXIT : action)
    if (isExit) {
      if (isWatching) judgeStep(child)
      continue
    }
    emitRow(child)
    transitions++
  }
  return transitions
}

/** Branch record of a narrow machine: 64-bit masks of the bits to keep and to set. */
const BRANCH_BYTES: usize = 16

/** Fast path of `expandMachine` that operates directly on the key. */
export function expandNarrow(key: u64): u32 {
  const actions = load<u32>(ACTIONS)
  let transitions: u32 = 0
  for (let action: u32 = 0; action < actions; action++) transitions += expandAction(action, key)
  return transitions
}

function expandAction(action: u32, key: u64): u32 {
  const outcome = evaluateTreeOnKey(action, key, threadBase + PARENT)
  if (outcome <= DISABLED) return 0
  if (load<u32>(outcome) === 0) store<u32>(outcome, 1)
  const branches = load<u32>(outcome, 4)
  const end = <usize>outcome + 8 + <usize>branches * BRANCH_BYTES
  for (let branch = <usize>outcome + 8; branch < end; branch += BRANCH_BYTES) {
    const successor = (key & load<u64>(branch)) | load<u64>(branch, 8)
    if (isWatching) {
      setEvent(action)
      judgeKeyStep(key, successor)
    }
    emitKey(successor)
  }
  return branches
}

/** Like `expandNarrow`, through the action index. Self-loops are counted, but may not be emitted. */
export function expandIndexed(key: u64): u32 {
  const keys = threadBase + NEXT
  const groups = groupCount()
  let transitions: u32 = 0
  for (let group: u32 = 0; group < groups; group++) {
    let count: u32 = 0
    const matching = matchingRules(group, key)
    if (isWatching) judgeRules(key, group, matching)
    for (let matches = matching; matches !== 0; matches &= matches - 1) {
      const rule = ruleAt(group, <u32>ctz(matches))
      const deferred = load<u32>(rule, RULE_DEFERRED)
      if (deferred !== 0) {
        emitKeys(keys, count)
        count = 0
        transitions += expandAction(deferred - 1, key)
        continue
      }
      const successor = (key & load<u64>(rule)) | load<u64>(rule, RULE_SET)
      store<u64>(keys + ((<usize>count) << 3), successor)
      count += <u32>(successor !== key)
      transitions++
    }
    if (count > 0) emitKeys(keys, count)
  }
  return transitions
}

/** Judges the steps of the matching rules. Those that defer to a tree are judged when it is evaluated. */
function judgeRules(key: u64, group: u32, matching: u64): void {
  const judged = judgedRules(key, group)
  if ((matching & ~judged) === 0) return
  for (let matches = matching & ~judged; matches !== 0; matches &= matches - 1) {
    const rule = ruleAt(group, <u32>ctz(matches))
    if (load<u32>(rule, RULE_DEFERRED) !== 0) continue
    setEvent(load<u32>(rule, RULE_ACTION))
    judgeKeyStep(key, (key & load<u64>(rule)) | load<u64>(rule, RULE_SET))
  }
  if (!hasMissed) cacheJudgedRules(key, group, judged | matching)
}
