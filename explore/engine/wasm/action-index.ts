/**
 * Finds the enabled actions of a narrow machine without walking every decision tree (bit-vector classification, as in
 * Lakshman and Stiliadis, SIGCOMM 1998). Each path of a tree that does not end in "disabled" is a rule: a pattern of
 * key bits. For each byte of a key, a table gives the set of rules that agree with it, and the intersection of the
 * eight sets holds the matching rules, in action order.
 *
 * A path that is unknown, too long or nondeterministic becomes a rule that defers to the tree. Trees only grow at
 * unknown paths, so an outdated index is slower but never wrong. It is derived data and not part of a checkpoint.
 */
import { ACTION_INDEX, ACTIONS, INDEX_BUILDS } from './memory-map'
import { branchAt, keyShiftOf, maskOf, rootAt, treeVersion, UNKNOWN, WIDE } from './trees'

/** Results up to this value mean a disabled action or an unmet constraint. */
export const DISABLED: u32 = 1

/** Rules are stored in groups of 64, one bit each. */
const GROUPS_MAX: u32 = 8
const GROUP_COUNT: usize = ACTION_INDEX
/** Rule record: masks of the bits to keep and to set, its action plus 1 if it defers to the tree, and its action. */
const RULE: usize = 32
export const RULE_SET: usize = 8
export const RULE_DEFERRED: usize = 16
export const RULE_ACTION: usize = 20
const RULES: usize = ACTION_INDEX + 64
const BYTE_TABLE: usize = 256 * 8
const GROUP_TABLES: usize = 8 * BYTE_TABLE
const TABLES: usize = RULES + RULE * 64 * <usize>GROUPS_MAX

/** States expanded before the first build and between two builds, which keeps their cost negligible. */
const BUILD_INTERVAL: u32 = 8192
const DEPTH_MAX: u32 = 16
const VISITS_MAX: u32 = 1024

let builtVersion: u32 = 0
let nextBuild: u32 = 0
let rules: u32 = 0
let visits: u32 = 0

export function resetActionIndex(): void {
  store<u32>(GROUP_COUNT, 0)
  builtVersion = treeVersion - 1
  nextBuild = BUILD_INTERVAL
}

/** Number of rule groups; 0 if there is no index. */
export function groupCount(): u32 {
  return load<u32>(GROUP_COUNT)
}

export function ruleAt(group: u32, bit: u32): usize {
  return RULES + <usize>((group << 6) + bit) * RULE
}

export function matchingRules(group: u32, key: u64): u64 {
  const tables = TABLES + <usize>group * GROUP_TABLES
  return (
    rulesForByte(tables, key, 0) &
    rulesForByte(tables, key, 1) &
    rulesForByte(tables, key, 2) &
    rulesForByte(tables, key, 3) &
    rulesForByte(tables, key, 4) &
    rulesForByte(tables, key, 5) &
    rulesForByte(tables, key, 6) &
    rulesForByte(tables, key, 7)
  )
}

function rulesForByte(tables: usize, key: u64, byte: u32): u64 {
  return load<u64>(tables + <usize>byte * BYTE_TABLE + ((<usize>byteOf(key, byte)) << 3))
}

function byteOf(key: u64, byte: u32): u32 {
  return <u32>(key >> <u64>(byte << 3)) & 0xff
}

/** Rebuilds the index if it is outdated and due. `state` is the next to expand. Call it outside parallel phases. */
export function refreshActionIndex(state: u32): void {
  const actions = load<u32>(ACTIONS)
  if (state < nextBuild || builtVersion === treeVersion || actions > 64 * GROUPS_MAX) return
  nextBuild = state + BUILD_INTERVAL
  builtVersion = treeVersion
  store<u32>(INDEX_BUILDS, load<u32>(INDEX_BUILDS) + 1)
  memory.fill(TABLES, 0, GROUP_TABLES * <usize>GROUPS_MAX)
  rules = 0
  for (let action: u32 = 0; action < actions; action++) {
    const share = (64 * GROUPS_MAX - rules) / (actions - action)
    addRules(action, rootAt(action), depthWithin(rootAt(action), share), 0, 0)
  }
  store<u32>(GROUP_COUNT, (rules + 63) >> 6)
}

/** Returns the depth up to which a tree yields at most `share` rules. Depth 0 yields at most one. */
function depthWithin(root: u32, share: u32): u32 {
  for (let depth: u32 = 0; depth < DEPTH_MAX; depth++) {
    visits = 0
    if (countRules(root, depth + 1) > share || visits > VISITS_MAX) return depth
  }
  return DEPTH_MAX
}

function isDisabled(node: u32): bool {
  return (node & 1) === 1 && node >> 1 <= DISABLED
}

function endsPath(node: u32, depth: u32): bool {
  return (node & 1) === 1 || node === UNKNOWN || depth === 0 || maskOf(node) === WIDE
}

function countRules(node: u32, depth: u32): u32 {
  if (++visits > VISITS_MAX || isDisabled(node)) return 0
  if (endsPath(node, depth)) return 1
  let count: u32 = 0
  for (let value: u32 = 0; value <= maskOf(node); value++) count += countRules(branchAt(node, value), depth - 1)
  return count
}

/** Adds the rules of a subtree, which is reached by the keys that equal `pattern` in the bits of `tested`. */
function addRules(action: u32, node: u32, depth: u32, tested: u64, pattern: u64): void {
  if (isDisabled(node)) return
  if (endsPath(node, depth)) {
    addRule(action, <usize>((node & 1) === 1 ? node >> 1 : 0), tested, pattern)
    return
  }
  const shift = <u64>keyShiftOf(node)
  const field = (<u64>maskOf(node)) << shift
  for (let value: u32 = 0; value <= maskOf(node); value++) {
    const bits = (<u64>value) << shift
    // A field that is read twice cannot have two values.
    if (((bits ^ pattern) & field & tested) === 0)
      addRules(action, branchAt(node, value), depth - 1, tested | field, pattern | bits)
  }
}

/** `outcome` is the address of an outcome record (see `machine.ts`), or 0. */
function addRule(action: u32, outcome: usize, tested: u64, pattern: u64): void {
  const rule = ruleAt(0, rules)
  // A direct rule does not set the coverage flag, so the flag must be set already.
  const isDirect = outcome !== 0 && load<u32>(outcome) === 1 && load<u32>(outcome, 4) === 1
  if (isDirect) memory.copy(rule, outcome + 8, 16)
  store<u32>(rule, isDirect ? 0 : action + 1, RULE_DEFERRED)
  store<u32>(rule, action, RULE_ACTION)
  const bit = (<u64>1) << (<u64>(rules & 63))
  for (let byte: u32 = 0; byte < 8; byte++) {
    const table = TABLES + <usize>(rules >> 6) * GROUP_TABLES + <usize>byte * BYTE_TABLE
    for (let value: u32 = 0; value < 256; value++) {
      const at = table + ((<usize>value) << 3)
      if ((value & byteOf(tested, byte)) === byteOf(pattern, byte)) store<u64>(at, load<u64>(at) | bit)
    }
  }
  rules++
}
