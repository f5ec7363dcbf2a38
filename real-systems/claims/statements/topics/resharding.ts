/** The claim about moving data that is in use. */
import { type Claim, FOLKLORE, holds, repairs, requires, supports, violated } from '../claim.js'

const NONE_LOST = 'no acknowledged write is lost'
const ONE_OWNER = 'the range has at most one owner'

export const reshardingClaims: readonly Claim[] = [
  {
    id: 'par-3',
    topic: 'partitioning',
    says: 'A store can be resharded while it serves: copy the keys, then update the shard map.',
    origin: FOLKLORE,
    systems: ['sharded stores'],
    happens:
      'Clients learn of the new map late, and what they write to the former owner is lost unless it turns them away. Even then, a late retry of an earlier handover can give the range two owners. Requests also wait briefly during the cut-over.',
    advice:
      'Have servers check ownership on every request. Number each move with an epoch and ignore older ones. Stop the old owner and transfer its last writes before the new owner starts.',
    evidence: [
      supports(
        'Ownership by epoch, and a client with an old map',
        holds('resharding', NONE_LOST, { config: 'epochs', exhaust: true }),
      ),
      requires(
        'an ownership check on every request',
        "Servers trust the client's map",
        violated('resharding', NONE_LOST, { config: 'map-only', exhaust: true }),
      ),
      requires(
        'an epoch for each move',
        'A retried handover, without epochs',
        violated('resharding', ONE_OWNER, { config: 'no-epochs', exhaust: true }),
      ),
      requires(
        'a transfer of the writes that arrive during the copy',
        'Only the copy reaches the new owner',
        violated('resharding/no-catch-up', NONE_LOST, { config: 'epochs', exhaust: true }),
      ),
      repairs('A retried handover, with epochs', holds('resharding', ONE_OWNER, { config: 'epochs', exhaust: true })),
    ],
  },
]
