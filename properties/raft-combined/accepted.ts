/** Survivors of `faultline mutate raft-combined` that are harmless. */

const on = (handlers: readonly string[], ...changes: readonly string[]): string[] =>
  handlers.flatMap((handler) => changes.map((change) => `server.${handler}: ${change}`))
const cancels = (...timers: readonly string[]): string[] => timers.map((timer) => `drop cancelTimer ${timer}`)

const APPEND = 'receive.appendEntries'
const APPENDED = 'receive.appended'
const SNAPSHOT = 'receive.installSnapshot'
const REQUEST_VOTE = 'receive.requestVote'
const CHECK = 'timeout.checkQuorum'

export const harmlessSurvivors = [
  {
    mutants: [
      ...on([APPEND, APPENDED, SNAPSHOT, REQUEST_VOTE, CHECK], ...cancels('abortTransfer', 'heartbeat', 'sync')),
      ...on([APPEND, APPENDED, SNAPSHOT, REQUEST_VOTE], ...cancels('checkQuorum')),
      ...on(
        [APPEND, REQUEST_VOTE, 'receive.preVoted', 'receive.timeoutNow', 'receive.vote', 'invoke.reset'],
        ...cancels('election'),
      ),
      ...on([SNAPSHOT, 'invoke.reset'], ...cancels('snapshot')),
      ...on(['timeout.snapshot'], ...cancels('sync')),
    ],
    because: 'a timer that has no work is ignored when it fires',
  },
  {
    mutants: [
      ...on([APPEND, SNAPSHOT, REQUEST_VOTE, CHECK, 'recover'], 'skip matchIndex', 'skip nextIndex'),
      ...on([APPEND], 'skip votes'),
    ],
    because: 'a follower does not read these fields, and its next candidacy or leadership initializes them',
  },
  {
    mutants: on([APPEND, SNAPSHOT, REQUEST_VOTE, 'recover'], 'skip active'),
    because:
      'a follower does not read the field, and its next candidacy clears it unless it is the only voter, which passes every check',
  },
  {
    mutants: on(['timeout.sync'], 'skip active'),
    because:
      'the replies that are kept are those of removed members, or of a leadership that has ended; no check counts them',
  },
  {
    mutants: on([APPEND, APPENDED, SNAPSHOT, REQUEST_VOTE], 'skip announcedCommit'),
    because:
      'a deposed leader keeps an index that is lower than any that it commits in a later term, so it announces those',
  },
  {
    mutants: on([CHECK], 'skip announcedCommit'),
    because:
      'every check that a leader passes sends the commit index and the missing entries, whatever this field holds',
  },
  {
    mutants: on([APPEND, SNAPSHOT, REQUEST_VOTE, CHECK], 'skip unsyncedEntries'),
    because:
      'the entries are on disk; if the server leads again, it counts too few of its own copies until it syncs its no-op',
  },
  {
    mutants: on([APPEND, 'timeout.snapshot'], 'skip unanswered'),
    because: 'the operation has already been answered, and a second response is ignored',
  },
]
