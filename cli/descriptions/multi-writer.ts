/** Descriptions of the stores in which several replicas accept writes. */
import type { Descriptions } from './description.js'

export const multiWriterDescriptions: Descriptions = {
  'quorum-store': {
    roles: {
      replica:
        'Keeps the newest version of each key in `copies`. Any replica coordinates an operation: it asks all ' +
        'replicas, and waits for a quorum. Depending on the configuration, a read then returns at once, repairs ' +
        'stale replicas in the background, or first writes its result back. A crash loses the operations in ' +
        'progress, but no copy.',
    },
    rules: {
      readQuorum: 'how many replicas must report their copy',
      writeQuorum: 'how many replicas must store a copy',
    },
    leftOut:
      'partitioning of the key space (every replica holds every key), sloppy quorums and hinted handoff, Merkle ' +
      'trees, deletion; retries (an operation whose messages are lost blocks until its client gives up).',
  },
  'dynamo-store': {
    roles: {
      app: 'Reads the siblings of one object, merges them, and writes the result with the history that it has seen.',
      node:
        'Keeps concurrent `versions` as siblings, and numbers new ones under its `epoch`. It coordinates writes, ' +
        'and holds `hints` for nodes that did not answer in time.',
    },
    rules: {
      past: 'the history that a new version supersedes',
      reconcile: 'how the application merges siblings',
      context: 'the history that the application sends with a write',
      actor: 'the name under which a node that can lose its disk numbers a version',
    },
    differs:
      "A node that has lost its disk numbers its versions under a new actor epoch. Riak's epochs are for one key: a " +
      'node that does not find the key locally pairs its id with the next value of a durable counter.',
    leftOut:
      'partitioning (one object, with all nodes on its preference list), membership gossip, Merkle trees (versions ' +
      'are compared directly), truncation of histories, request retries (an application blocks while its ' +
      'coordinator is unreachable), deletion of the object, a disk that is restored from a backup.',
  },
  'cassandra-store': {
    roles: {
      replica:
        'Holds one `cell`: a value or a tombstone, with a timestamp. Any replica coordinates reads and writes, ' +
        'repairs the replicas that it read, and keeps `hints` for those that time out. Compaction purges expired ' +
        'tombstones. A write that failed after the commit log stays in `unapplied`.',
    },
    rules: {
      wins: 'which of two cells wins',
      grace: 'how long a tombstone is kept',
      dropsLate: 'whether messages older than that are dropped',
      afterWriteError: "what a coordinator does with a replica's error",
      replays: 'whether a restart applies a failed write from the commit log',
    },
    differs:
      '`deletion-errors` passes with a repair that scylladb/scylladb#6082 only proposes: a failed write leaves the ' +
      'commit log within the grace period. Clocks are coarse, so ties are more frequent than with microseconds.',
    leftOut:
      'partitioning (all nodes hold one column), Merkle trees (cells are compared directly), TTLs, errors in reads, ' +
      "repairs and a coordinator's own copy, errors to clients (an operation with too few replicas blocks instead " +
      'of failing).',
  },
  'multi-leader': {
    roles: {
      leader:
        'Acknowledges a write at once, stores it in `rows`, and sends it to its neighbours. `applied` counts the ' +
        'changes that it has from each leader, and `waiting` holds those whose dependencies are missing. Concurrent ' +
        'writes are resolved by timestamp, or kept as siblings. After a restart, it can send its `sentChanges` again.',
    },
    rules: {
      isLater: 'which of two revisions wins under last-write-wins',
      resolve: 'which revisions of a key remain after a new one arrives',
      isForeign: 'whether a change comes from another leader, and so is not dropped',
      isReady: 'whether the dependencies of a change have been applied',
    },
    differs:
      'Under `last-write-wins` the clock picks the winner, and the loser is dropped. CouchDB picks by revision, and ' +
      'keeps the loser as a conflict, which a plain read does not show.',
    leftOut:
      'followers within a region, deletion, schemas, multi-row transactions; positions in the log (a leader that ' +
      'restarts sends all of it again, and messages to that leader wait for it).',
  },
  'change-feed': {
    roles: {
      leader:
        'Keeps the revisions of each key in `rows`, and the number of its latest change in `feed`. It sends each ' +
        "peer the rows that changed since that peer's entry in `checkpoints`.",
    },
    rules: {
      parentsOf: 'the revisions from which an update descends',
      isValid: 'whether a leader accepts a revision',
      isLater: 'which revision wins under last-write-wins',
      served: 'the revisions of a key that are sent to a peer',
      numbersMergedRows: 'whether a merged change enters the feed',
      rowsAfterCopy: 'the rows that remain after a full copy',
      checkpointAfter: 'where an acknowledgement moves the checkpoint',
      afterError: 'whether a failed batch is retried or skipped',
    },
    differs:
      "No configuration is CouchDB's design, so a pass says nothing about CouchDB. The source pushes, and it alone " +
      "keeps the checkpoint. Deletions are not CouchDB's, which keeps every leaf, and ranks a live one above a " +
      'deleted one. Here an update replaces all siblings at its leader, so a deletion never uncovers a losing ' +
      'value. And `last-write-wins` removes the losers and ranks a tombstone like any revision, so a deletion can ' +
      'defeat a concurrent write, or a key that is created again with a new history. The counter, the epochs and ' +
      "the exchange of full copies after a restart are not CouchDB's either.",
    leftOut:
      'reads (the properties look at the stored values), wall clocks (see `multi-leader`), asking the target which ' +
      'revisions it lacks, filters, purging of tombstones, leaders that join or leave, multi-row transactions.',
  },
  'crdt-state': {
    roles: {
      replica:
        'Applies each update to its `content` at once, and answers reads from it. From time to time it sends its ' +
        'whole state to the others, which merge it into theirs. The configuration chooses the data type, such as a ' +
        'counter, a set, a register, a map or a list.',
    },
    rules: {
      name: 'the replica id that keys counter entries, and makes tags and timestamps unique',
      merge: 'how a received state is merged',
    },
    leftOut: 'tombstone collection, which would need agreement; membership changes.',
  },
  'crdt-operations': {
    roles: {
      replica:
        'Applies each update to its `content` at once, and broadcasts its effect with the vector clock `delivered`. ' +
        'It keeps its own updates in `sent` for retransmission, and those of others in `waiting` until their ' +
        'dependencies arrive. The configuration chooses the data type.',
    },
    rules: {
      reception: 'whether an update is delivered, buffered or ignored',
      effect: 'how an update changes the content',
    },
    leftOut: 'acknowledgements for garbage collection; forwarding the updates of other replicas.',
  },
  'crdt-delta': {
    roles: {
      replica:
        'Applies each update to its `content` at once, counts it in `changes`, and keeps its delta in `deltas`. It ' +
        'sends a neighbour the deltas after those that it has `acknowledged`, or its whole state if a crash has ' +
        'lost them. The basic algorithm sends each delta once, without acknowledgements.',
    },
    rules: {
      firstToSend: 'the first delta that a neighbour is sent',
    },
    leftOut: 'random choice of a neighbour; when the timer fires, every neighbour that is behind gets a message.',
  },
}
