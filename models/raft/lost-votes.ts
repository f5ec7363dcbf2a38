/**
 * Finds a second vote in a term to which a server has returned. Votes are remembered only once a server's term has gone
 * backwards, so a correct Raft has no more states for it.
 */
import { Record, type Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import type { Server } from './state.js'

/** `lostTerm`: the server's term first went backwards from `term`. `castVote`: it has voted for `candidate` in `term`. */
const VoteRecord = Record({
  what: 'castVote' as 'castVote' | 'lostTerm',
  told: '',
  by: '' as NodeId,
  term: 0,
  candidate: null as NodeId | null,
})
type VoteRecord = ReturnType<typeof VoteRecord>

interface Step {
  readonly node: NodeId
  readonly before: Server
  readonly after: Server
  readonly event: { readonly type: string }
}

/** Returns `known` with the records that the step adds, and a description of the second vote if the step casts one. */
export function trackVotes<Entry extends { readonly what: string }>(
  known: Set<Entry>,
  { node: by, before, after, event }: Step,
): { readonly known: Set<Entry>; readonly secondVote?: string | undefined } {
  if (known.isEmpty()) return { known }
  let all = known as unknown as Set<VoteRecord>
  const find = (what: VoteRecord['what'], matches: (record: VoteRecord) => boolean = () => true) =>
    all.filter((record) => record.what === what && record.by === by && matches(record))
  const remember = ({ currentTerm: term, votedFor: candidate }: Server): void => {
    if (candidate !== null) all = all.add(VoteRecord({ by, term, candidate }))
  }
  if (find('lostTerm').isEmpty()) {
    if (after.currentTerm >= before.currentTerm) return { known }
    all = all.add(VoteRecord({ what: 'lostTerm', by, term: before.currentTerm }))
    remember(before)
  }
  const { currentTerm: term, votedFor } = after
  const lostTerm = find('lostTerm').first()!.term
  const earlier = find('castVote', (record) => record.term === term)
  remember(after)
  const result = { known: all as unknown as Set<Entry> }
  // A change of vote between adjacent states of one term is reported without these records.
  if (votedFor === null || (term === before.currentTerm && before.votedFor !== null)) return result
  const [other] = [...earlier.flatMap(({ candidate }) => (candidate === votedFor ? [] : [candidate]))].sort()
  if (other !== undefined)
    return {
      ...result,
      secondVote: `In term ${term}, ${by} voted for ${other}, lost its term, and voted for ${votedFor}.`,
    }
  // The votes before the lost term were not recorded, so a new one there must count as a second. A restart casts none.
  if (term >= lostTerm || !earlier.isEmpty() || ['crash', 'wipe', 'restart'].includes(event.type)) return result
  const secondVote = `${by} had reached term ${lostTerm}, went back, and voted for ${votedFor} in term ${term}, where it may have voted before.`
  return { ...result, secondVote }
}
