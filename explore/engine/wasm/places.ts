/**
 * Where in memory what lies. What all threads must see has a fixed place; tables grow from `BLOCKS` on; then come the slots
 * by which states are found, and the states. Pages that nobody touches cost nothing.
 */

/** Words of a state, and values that are folded from them. */
const VALUES_MAX: i32 = 256
const ROW: usize = 4 * VALUES_MAX
const NODES_MAX: i32 = 64
export const WAITING_MAX: u32 = 512

/** Nothing is ever written to the first bytes: a table without slots has its slots there. */
export const START: usize = 64

/** Where the next block begins; a block that is cut up; and others that were given back, by size. */
export const TOP: usize = START
export const SPARE: usize = TOP + 8
export const FREE: usize = SPARE + 8
/** What the model is like. */
export const WORDS: usize = FREE + 4 * 64
export const NODES: usize = WORDS + 4
export const TRAITS: usize = NODES + 4
export const ACTIONS: usize = TRAITS + 4
export const CONSTRAINT: usize = ACTIONS + 4
export const WATCHES: usize = CONSTRAINT + 4

/** The layout of states: see `rows`. */
export const FOLDS: usize = WATCHES + 4
export const ROOTS: usize = FOLDS + 4
export const ROOT_LIST: usize = ROOTS + 4
/** The one before: its roots, and how many roots and folds it had. */
export const ROOTS_BEFORE: usize = ROOT_LIST + 12 * VALUES_MAX
export const BEFORE: usize = ROOTS_BEFORE + 12 * VALUES_MAX
export const FOLD_LIST: usize = BEFORE + 8
export const MOST: usize = FOLD_LIST + 32 * VALUES_MAX

/** The set of states: see `states` and `slots`. */
export const SIZE: usize = MOST + ROW
/** How many of them lie outside memory, and up to which one no state is one of these: see `stored`. */
export const STORED: usize = SIZE + 4
export const SIFTED: usize = STORED + 4
export const WINDOW: usize = SIFTED + 4
export const WINDOW_FROM: usize = WINDOW + 8
export const WINDOW_TO: usize = WINDOW_FROM + 4
export const AGAIN: usize = WINDOW_TO + 4
export const SLOT_COUNT: usize = AGAIN + 8
export const INDEX_BITS: usize = SLOT_COUNT + 4
export const SIZE_MAX: usize = INDEX_BITS + 4
export const CHILDREN: usize = SIZE_MAX + 4
export const RANKS: usize = CHILDREN + 8
export const RANKED: usize = RANKS + 8

/** Tables and lists of the model's answers. */
export const REACTIONS: usize = RANKED + 8
export const EVENTS: usize = REACTIONS + 12
export const FIELD_EVENTS: usize = EVENTS + 12
export const CHANGES: usize = FIELD_EVENTS + 12
export const EFFECTS: usize = CHANGES + 12
export const FOLLOWED: usize = EFFECTS + 12
export const DEAD: usize = FOLLOWED + 12
/** How many were dropped. */
export const DROPPED: usize = DEAD + 12
export const BRANCHES: usize = DROPPED + 4
export const LONGER: usize = BRANCHES + 12
export const INBOXES: usize = LONGER + 12
export const ENVELOPES: usize = INBOXES + 8
export const ASIDE: usize = ENVELOPES + 8
export const DRAFT: usize = ASIDE + 8
/** Per node the table of its pairs, and their list. */
export const PAIRS: usize = DRAFT + 8
export const PAIRS_WIDTH: usize = 24
/** Ways to rename nodes, how many there are, and the pairs that they make of others: see `forms`. */
export const RENAMINGS: usize = PAIRS + PAIRS_WIDTH * NODES_MAX
export const RENAMING_LIST: usize = RENAMINGS + 4
export const RENAMED: usize = RENAMING_LIST + 4
/** Per tree where it begins. */
export const TREES: usize = RENAMED + 12
/** What is looked for in each state: see `judge`. */
export const WATCH_LIST: usize = TREES + 8
/** What the steps from one state lead to, where that is asked for. */
export const SUCCESSORS: usize = WATCH_LIST + 8
/** Where findings lie: see `findings`. */
export const FINDINGS: usize = SUCCESSORS + 8
/** How threads work together: see `crew`. */
export const CREW: usize = FINDINGS + 8
export const CREW_WIDTH: usize = 128

/** What each thread has for itself: rows, and states that wait to be added. */
export const OWN: usize = 0x20000
export const OWN_WIDTH: usize = 0x8000
const THREADS_MAX: usize = 64
export const PARENT: usize = 0
export const CHILD: usize = ROW
export const NEXT: usize = 2 * ROW
export const SCRATCH: usize = 3 * ROW
/** Renamed states, and what is in flight in two of them. */
export const FORM: usize = 4 * ROW
export const OTHER: usize = 5 * ROW
export const FLIGHT: usize = 6 * ROW
/** Nodes with messages that can be delivered: see `cluster`. */
export const HEADS: usize = FLIGHT + 8 * NODES_MAX
export const HEAD: usize = 12
/** States that wait to be added: see `states`. */
export const WAITING: usize = HEADS + HEAD * NODES_MAX
/** Kept of what it only looked at, since what nobody asks for is not looked at. */
export const LOOKED: usize = WAITING + 24 * WAITING_MAX
/** What it has counted: steps, states without any, the most that a state has, and the most messages in flight at once. */
export const COUNTS: usize = LOOKED + 8
/** How many states have each value of the last word. */
export const ENVIRONMENTS: usize = COUNTS + 24
/** What watches said of the last state, and how many states could have violated their properties. */
export const ANSWERS: usize = ENVIRONMENTS + 8
export const TELLING: usize = ANSWERS + 8
/** How many findings it has: see `findings`. */
export const FOUND: usize = TELLING + 8

export const BLOCKS: usize = OWN + OWN_WIDTH * THREADS_MAX
/** What each thread has found of late: see `states`. */
export const RECENT_BITS: u32 = 15
export const RECENT: usize = 0x5f000000
export const SLOTS: usize = 0x60000000
export const STATES: usize = 0xa0000000
export const STATES_END: usize = 0xffff0000
