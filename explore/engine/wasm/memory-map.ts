/**
 * The memory map: shared fields at fixed addresses, thread-local storage, the heap from `BLOCKS`, hash slots, then
 * state keys. Untouched pages cost nothing.
 *
 * The map leaves no room for static data, which each thread would write again when it instantiates the module. So the
 * sources must have no function values, strings or array literals.
 *
 * Checkpoints contain this memory. Increment `IMAGE_VERSION` in `engine.ts`
 * when a record, or an address below `HEAP_END`, changes.
 */

/** Maximum values per row, folded values included. */
const VALUES_MAX: i32 = 256
const ROW: usize = 4 * VALUES_MAX
const NODES_MAX: i32 = 64
export const PENDING_MAX: u32 = 512

/** The first bytes stay zero, so that an unallocated table reads as empty. */
export const START: usize = 64

export const TOP: usize = START
/** Start and end of the free block that serves permanent allocations. */
export const SPARE: usize = TOP + 8
/** Free lists by size class. */
export const FREE: usize = SPARE + 8
/** Model parameters, set by `begin`. */
export const WORDS: usize = FREE + 4 * 64
export const NODES: usize = WORDS + 4
export const TRAITS: usize = NODES + 4
export const ACTIONS: usize = TRAITS + 4
export const CONSTRAINT: usize = ACTIONS + 4
export const WATCHES: usize = CONSTRAINT + 4

/** The key layout (see `rows.ts`). */
export const FOLDS: usize = WATCHES + 4
export const ROOTS: usize = FOLDS + 4
export const ROOT_LIST: usize = ROOTS + 4
/** Roots of the previous layout, needed for repacking. */
export const ROOTS_BEFORE: usize = ROOT_LIST + 12 * VALUES_MAX
/** Root count and fold count of the previous layout. */
export const BEFORE: usize = ROOTS_BEFORE + 12 * VALUES_MAX
export const FOLD_LIST: usize = BEFORE + 8
/** Largest value seen at each position of a row. */
export const MAXIMA: usize = FOLD_LIST + 32 * VALUES_MAX

/** Number of states (see `states.ts` and `slots.ts`). */
export const SIZE: usize = MAXIMA + ROW
/** Number of states on disk (see `spill.ts`). */
export const STORED: usize = SIZE + 4
/** States below this id are known to differ from all spilled states. */
export const DEDUPLICATED: usize = STORED + 4
export const WINDOW: usize = DEDUPLICATED + 4
export const WINDOW_FROM: usize = WINDOW + 8
export const WINDOW_TO: usize = WINDOW_FROM + 4
export const DUPLICATE_MARKS: usize = WINDOW_TO + 4
export const SLOT_COUNT: usize = DUPLICATE_MARKS + 8
export const INDEX_BITS: usize = SLOT_COUNT + 4
export const SIZE_MAX: usize = INDEX_BITS + 4
export const CHILDREN: usize = SIZE_MAX + 4
export const RANKS: usize = CHILDREN + 8
export const RANKED: usize = RANKS + 8

/** Start of the memo tables for host queries. */
export const REACTIONS: usize = RANKED + 8
export const EVENTS: usize = REACTIONS + 12
export const FIELD_EVENTS: usize = EVENTS + 12
export const CHANGES: usize = FIELD_EVENTS + 12
export const EFFECTS: usize = CHANGES + 12
export const CLIENT_MOVES: usize = EFFECTS + 12
export const DEAD: usize = CLIENT_MOVES + 12
export const DROPPED: usize = DEAD + 12
export const BRANCHES: usize = DROPPED + 4
export const INBOX_IDS: usize = BRANCHES + 12
export const INBOXES: usize = INBOX_IDS + 12
export const ENVELOPES: usize = INBOXES + 8
export const STASH: usize = ENVELOPES + 8
export const DRAFT: usize = STASH + 8
/** Per node: the interning table of its pairs, and their records. */
export const PAIRS: usize = DRAFT + 8
export const PAIRS_WIDTH: usize = 24
/** Number of renamings, followed by their address and the cache of renamed pairs (see `symmetry.ts`). */
export const RENAMINGS: usize = PAIRS + PAIRS_WIDTH * NODES_MAX
export const RENAMING_LIST: usize = RENAMINGS + 4
export const RENAMED: usize = RENAMING_LIST + 4
/** Root of each decision tree. */
export const TREES: usize = RENAMED + 12
/** Registered watches (see `watches.ts`). */
export const WATCH_LIST: usize = TREES + 8
/** Output buffer of `successors`. */
export const SUCCESSORS: usize = WATCH_LIST + 8
/** Address of the candidate buffer (see `candidates.ts`). */
export const CANDIDATES: usize = SUCCESSORS + 8
/** Synchronisation fields (see `worker-pool.ts`). */
export const POOL: usize = CANDIDATES + 8
export const POOL_BYTES: usize = 128
/** The number of step watches, the number of those that have not ended, and their records (see `steps.ts`). */
export const STEP_WATCHES: usize = POOL + POOL_BYTES
export const OPEN_STEP_WATCHES: usize = STEP_WATCHES + 4
export const STEP_WATCH_LIST: usize = OPEN_STEP_WATCHES + 4
/** The key bits that step watches have read, and the number of builds of the action index (see `step-cache.ts`). */
export const STEP_BITS: usize = STEP_WATCH_LIST + 8
export const INDEX_BUILDS: usize = STEP_BITS + 8
/** Set once a rehash has met the same key twice (see `audit.ts`). */
export const HAS_DUPLICATE: usize = INDEX_BUILDS + 4

/** Thread-local storage. `PARENT` to `MAPPED` are offsets into it. */
export const THREAD_STORAGE: usize = 0x20000
export const THREAD_BYTES: usize = 0x8000
const THREADS_MAX: usize = 64
export const PARENT: usize = 0
export const CHILD: usize = ROW
export const NEXT: usize = 2 * ROW
export const SCRATCH: usize = 3 * ROW
/** Scratch space for canonicalisation: two rows and their inboxes. */
export const FORM: usize = 4 * ROW
export const OTHER: usize = 5 * ROW
export const FLIGHT: usize = 6 * ROW
/** Cursors for merging the nodes' message events (see `cluster.ts`). */
export const HEADS: usize = FLIGHT + 8 * NODES_MAX
export const HEAD: usize = 12
/** Queue of states awaiting insertion (see `states.ts`). */
export const PENDING: usize = HEADS + HEAD * NODES_MAX
/** Sink for prefetching loads, so that the optimiser keeps them. */
export const PREFETCH_SINK: usize = PENDING + 24 * PENDING_MAX
/** Statistics: transitions, dead ends, largest out-degree, most messages in flight, expansions. */
export const COUNTS: usize = PREFETCH_SINK + 8
/** State count per value of the environment word. */
export const ENVIRONMENTS: usize = COUNTS + 24
/** Result of each watch for the state evaluated last. */
export const WATCH_RESULTS: usize = ENVIRONMENTS + 8
/** Per watch: the number of states that could have violated its property. */
export const NON_VACUOUS_COUNTS: usize = WATCH_RESULTS + 8
/** Index of the thread's next free candidate. */
export const NEXT_CANDIDATE: usize = NON_VACUOUS_COUNTS + 8
/** Address of the thread's cache of judged rules, or 0. */
export const STEP_CACHE: usize = NEXT_CANDIDATE + 4
/** The row of a transition, and the results of mappings in the current state (see `steps.ts`). */
export const STEP_ROW: usize = (STEP_CACHE + 19) & ~15
export const MAPPED: usize = STEP_ROW + 2 * ROW + 32

export const BLOCKS: usize = THREAD_STORAGE + THREAD_BYTES * THREADS_MAX
/** An eighth of the memory, whose size the host chooses: a power of two from 256 MiB to 4 GiB. */
const EIGHTH_OF_MEMORY: usize = (<usize>memory.size()) << 13
export const SLOTS: usize = 3 * EIGHTH_OF_MEMORY
export const STATES: usize = 5 * EIGHTH_OF_MEMORY
export const STATES_END: usize = 8 * EIGHTH_OF_MEMORY - 0x10000
/** Log2 of the size of each thread's cache of recent keys (see `states.ts`). */
export const RECENT_BITS: u32 = 15
export const RECENT: usize = SLOTS - (THREADS_MAX << (RECENT_BITS + 3))
/** Log2 of the size of each thread's cache of evaluated states (see `watch-cache.ts`). */
export const WATCH_CACHE_BITS: u32 = 16
export const WATCH_CACHE: usize = RECENT - (THREADS_MAX << (WATCH_CACHE_BITS + 3))
/** See `action-index.ts`. */
export const ACTION_INDEX: usize = WATCH_CACHE - 0x100000
/** The heap ends here. What follows, up to the keys, is derived data and not part of a checkpoint. */
export const HEAP_END: usize = ACTION_INDEX
