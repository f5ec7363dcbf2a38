---- MODULE election ----
\* The twin of election.ts.
EXTENDS Naturals, FiniteSets
CONSTANTS Servers, Candidates, MaxTerm, HasBug
VARIABLES term, votedFor, leaders, msgs

Server == 1..Servers
Message(type, from, to, t) == [type |-> type, from |-> from, to |-> to, term |-> t]

Init == term = [s \in Server |-> 0] /\ votedFor = [s \in Server |-> 0] /\ leaders = {} /\ msgs = {}

Campaign(s) ==
  /\ term[s] < MaxTerm
  /\ term' = [term EXCEPT ![s] = @ + 1]
  /\ votedFor' = [votedFor EXCEPT ![s] = s]
  /\ msgs' = msgs \cup {Message("ask", s, r, term[s] + 1) : r \in Server \ {s}}
  /\ UNCHANGED leaders

Answer(s) == \E m \in msgs :
  /\ m.type = "ask" /\ m.to = s
  /\ IF m.term > term[s]
     THEN /\ term' = [term EXCEPT ![s] = m.term]
          /\ votedFor' = [votedFor EXCEPT ![s] = m.from]
          /\ msgs' = (msgs \ {m}) \cup {Message("vote", s, m.from, m.term)}
     ELSE msgs' = msgs \ {m} /\ UNCHANGED <<term, votedFor>>
  /\ UNCHANGED leaders

Win(s) ==
  LET voters == {m.from : m \in {m \in msgs : m.type = "vote" /\ m.to = s /\ (HasBug \/ m.term = term[s])}}
      leader == [server |-> s, term |-> term[s]]
  IN /\ votedFor[s] = s /\ leader \notin leaders
     /\ 2 * (Cardinality(voters) + 1) > Servers
     /\ leaders' = leaders \cup {leader}
     /\ UNCHANGED <<term, votedFor, msgs>>

Next == (\E s \in 1..Candidates : Campaign(s) \/ Win(s)) \/ (\E s \in Server : Answer(s))

Safe == \A a, b \in leaders : a.term = b.term => a.server = b.server
====
