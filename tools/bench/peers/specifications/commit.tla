---- MODULE commit ----
\* The twin of commit.ts.
EXTENDS Naturals, FiniteSets
CONSTANTS Participants, HasBug
VARIABLES phase, decision, votes, msgs

Participant == 1..Participants
Needed == IF HasBug THEN Participants \div 2 + 1 ELSE Participants
Message(type, from) == [type |-> type, from |-> from]

Init == phase = [p \in Participant |-> "working"] /\ decision = "none" /\ votes = {} /\ msgs = {}

Vote(p) ==
  /\ phase[p] = "working"
  /\ phase' = [phase EXCEPT ![p] = "prepared"]
  /\ msgs' = msgs \cup {Message("vote", p)}
  /\ UNCHANGED <<decision, votes>>

GiveUp(p) ==
  /\ phase[p] = "working"
  /\ phase' = [phase EXCEPT ![p] = "abort"]
  /\ UNCHANGED <<decision, votes, msgs>>

Count(p) ==
  /\ decision = "none" /\ p \notin votes /\ Message("vote", p) \in msgs
  /\ votes' = votes \cup {p}
  /\ UNCHANGED <<phase, decision, msgs>>

Decide(outcome) ==
  /\ decision = "none" /\ (outcome = "commit" => Cardinality(votes) >= Needed)
  /\ decision' = outcome
  /\ msgs' = msgs \cup {Message(outcome, 0)}
  /\ UNCHANGED <<phase, votes>>

Learn(p, outcome) ==
  /\ phase[p] \in {"working", "prepared"} /\ Message(outcome, 0) \in msgs
  /\ phase' = [phase EXCEPT ![p] = outcome]
  /\ UNCHANGED <<decision, votes, msgs>>

Next == \/ \E p \in Participant : Vote(p) \/ GiveUp(p) \/ Count(p)
        \/ \E outcome \in {"commit", "abort"} : Decide(outcome) \/ \E p \in Participant : Learn(p, outcome)

Safe == ~((\E p \in Participant : phase[p] = "commit") /\ (\E p \in Participant : phase[p] = "abort"))
====
