---- MODULE mutex ----
\* The twin of mutex.ts.
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Nodes, MaxClock, HasBug
VARIABLES clock, requests, acks, channels, critical

Node == 1..Nodes
Max(a, b) == IF a > b THEN a ELSE b
Message(type, time) == [type |-> type, time |-> time]
Broadcast(p, m) == [channels EXCEPT ![p] = [q \in Node |-> IF q = p THEN @[q] ELSE Append(@[q], m)]]

Init == /\ clock = [p \in Node |-> 1]
        /\ requests = [p \in Node |-> [q \in Node |-> 0]]
        /\ acks = [p \in Node |-> {}]
        /\ channels = [p \in Node |-> [q \in Node |-> <<>>]]
        /\ critical = {}

Request(p) ==
  /\ requests[p][p] = 0
  /\ requests' = [requests EXCEPT ![p][p] = clock[p]]
  /\ acks' = [acks EXCEPT ![p] = {p}]
  /\ channels' = Broadcast(p, Message("request", clock[p]))
  /\ UNCHANGED <<clock, critical>>

Precedes(p, q) ==
  LET mine == requests[p][p]
      theirs == requests[p][q]
  IN theirs = 0 \/ mine < theirs \/ (mine = theirs /\ (HasBug \/ p < q))

Enter(p) ==
  /\ p \notin critical /\ acks[p] = Node
  /\ {q \in Node \ {p} : ~Precedes(p, q)} = {}
  /\ critical' = critical \cup {p}
  /\ UNCHANGED <<clock, requests, acks, channels>>

Leave(p) ==
  /\ p \in critical
  /\ critical' = critical \ {p}
  /\ requests' = [requests EXCEPT ![p][p] = 0]
  /\ acks' = [acks EXCEPT ![p] = {}]
  /\ channels' = Broadcast(p, Message("release", 0))
  /\ UNCHANGED clock

Receive(p, q) ==
  /\ channels[q][p] # <<>>
  /\ LET m == Head(channels[q][p])
         rest == [channels EXCEPT ![q][p] = Tail(@)]
     IN CASE m.type = "request" ->
               /\ Max(m.time, clock[p]) < MaxClock
               /\ clock' = [clock EXCEPT ![p] = Max(m.time, @) + 1]
               /\ requests' = [requests EXCEPT ![p][q] = m.time]
               /\ channels' = [rest EXCEPT ![p][q] = Append(@, Message("ack", 0))]
               /\ UNCHANGED <<acks, critical>>
          [] m.type = "ack" ->
               /\ acks' = [acks EXCEPT ![p] = @ \cup {q}]
               /\ channels' = rest
               /\ UNCHANGED <<clock, requests, critical>>
          [] m.type = "release" ->
               /\ requests' = [requests EXCEPT ![p][q] = 0]
               /\ channels' = rest
               /\ UNCHANGED <<clock, acks, critical>>

Next == \E p \in Node : Request(p) \/ Enter(p) \/ Leave(p) \/ \E q \in Node \ {p} : Receive(p, q)

Safe == Cardinality(critical) <= 1
====
