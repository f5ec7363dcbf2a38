/** The survivors of `faultline mutate raft` that are harmless. */

const on = (messages: readonly string[], ...changes: readonly string[]): string[] =>
  messages.flatMap((message) => changes.map((change) => `server.receive.${message}: ${change}`))

export const acceptedSurvivors = [
  {
    mutants: [
      ...on(['appendEntries', 'requestVote', 'preVoted'], 'skip matchIndex', 'skip nextIndex'),
      ...on(['appendEntries', 'requestVote', 'appended'], 'skip votes'),
    ],
    because: 'a follower does not read these fields, and its next candidacy or leadership initializes them',
  },
  {
    mutants: on(['appendEntries', 'appended', 'vote'], 'skip votedFor'),
    because:
      'a vote that is carried into a new term only withholds the vote of that term from the other candidates; the next RequestVote of a later term clears it',
  },
  {
    mutants: on(['appended', 'vote'], 'skip nextIndex'),
    because: 'nextIndex is a hint: the leader sends more entries than needed, and each rejection says where to retry',
  },
  {
    mutants: on(['appendEntries'], 'drop send response'),
    because: 'the clerk of a deposed leader retries, and the new leader responds',
  },
  {
    mutants: on(['appendEntries', 'appended'], 'skip waiting'),
    because: 'the operation has already been answered, and a second response is ignored',
  },
  {
    mutants: ['server.timeout.election: drop cancelTimer election'],
    because: 'only a sole server wins within this handler, and the timer that it cancels has just fired',
  },
  {
    // The same mutant of a read is harmless too, but loses a witness in `late-response`, where the retry costs a timeout.
    mutants: ['clerk.invoke.write: drop send request'],
    because: 'the retry timer sends the request',
  },
  {
    mutants: ['clerk.receive.response: skip pending'],
    because: 'the clerk resends its finished command until the next one begins, and servers do not apply it twice',
  },
]
