/** Survivors of `faultline mutate raft-combined` that are harmless. */

const on = (handlers: readonly string[], ...changes: readonly string[]): string[] =>
  handlers.flatMap((handler) => changes.map((change) => `server.${handler}: ${change}`))
const cancels = (...timers: readonly string[]): string[] => timers.map((timer) => `drop cancelTimer ${timer}`)

const APPEND = ['receive.appendEntries']

export const harmlessSurvivors = [
  {
    mutants: [
      ...on(['invoke.reset'], ...cancels('election', 'snapshot')),
      ...on([...APPEND, 'receive.appended'], ...cancels('abortTransfer', 'checkQuorum', 'heartbeat', 'sync')),
      ...on(APPEND, ...cancels('election')),
    ],
    because: 'a timer that has no work is ignored when it fires',
  },
  {
    mutants: on(APPEND, 'skip active', 'skip announcedCommit', 'skip matchIndex', 'skip nextIndex', 'skip votes'),
    because: 'a follower does not act on these fields, and they are initialized before it leads again',
  },
  {
    mutants: on(APPEND, 'skip votedFor'),
    because: 'a vote that is carried into a new term only withholds the vote of that term from the other candidates',
  },
  {
    mutants: on(APPEND, 'drop complete', 'skip unanswered'),
    because: 'a deposed leader owes no response, since its entries may be overwritten, and a second one is ignored',
  },
]
