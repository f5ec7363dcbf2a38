---- MODULE paxos ----
\* The twin of paxos.ts.
EXTENDS Integers, FiniteSets
CONSTANTS Acceptors, Ballots, HasBug
VARIABLES promised, vote, msgs

Acceptor == 1..Acceptors
Ballot == 1..Ballots
Value == {"x", "y"}
Quorum == {Q \in SUBSET Acceptor : Cardinality(Q) = Acceptors \div 2 + 1}

Send(m) == m \notin msgs /\ msgs' = msgs \cup {m}

Init == /\ promised = [a \in Acceptor |-> 0]
        /\ vote = [a \in Acceptor |-> [ballot |-> 0, value |-> ""]]
        /\ msgs = {}

Prepare(b) == Send([type |-> "prepare", ballot |-> b]) /\ UNCHANGED <<promised, vote>>

Promise(a) == \E m \in msgs :
  /\ m.type = "prepare" /\ m.ballot > promised[a]
  /\ promised' = [promised EXCEPT ![a] = m.ballot]
  /\ Send([type |-> "promise", from |-> a, ballot |-> m.ballot, voted |-> vote[a].ballot, value |-> vote[a].value])
  /\ UNCHANGED vote

IsSafe(Q, b, v) ==
  LET promises == {m \in msgs : m.type = "promise" /\ m.ballot = b /\ m.from \in Q}
  IN /\ \A a \in Q : \E m \in promises : m.from = a
     /\ \/ HasBug
        \/ \A m \in promises : m.voted = 0
        \/ \E m \in promises : m.value = v /\ \A n \in promises : n.voted <= m.voted

Propose(b, v) ==
  /\ ~\E m \in msgs : m.type = "propose" /\ m.ballot = b
  /\ {Q \in Quorum : IsSafe(Q, b, v)} # {}
  /\ Send([type |-> "propose", ballot |-> b, value |-> v])
  /\ UNCHANGED <<promised, vote>>

Accept(a) == \E m \in msgs :
  /\ m.type = "propose" /\ m.ballot >= promised[a]
  /\ Send([type |-> "accept", from |-> a, ballot |-> m.ballot, value |-> m.value])
  /\ promised' = [promised EXCEPT ![a] = m.ballot]
  /\ vote' = [vote EXCEPT ![a] = [ballot |-> m.ballot, value |-> m.value]]

Next == \/ \E b \in Ballot : Prepare(b) \/ \E v \in Value : Propose(b, v)
        \/ \E a \in Acceptor : Promise(a) \/ Accept(a)

IsChosen(v) == \E b \in Ballot, Q \in Quorum : \A a \in Q :
  [type |-> "accept", from |-> a, ballot |-> b, value |-> v] \in msgs

Safe == Cardinality({v \in Value : IsChosen(v)}) <= 1
====
