---- MODULE termination ----
\* The twin of termination.ts.
EXTENDS Integers, Bags
CONSTANTS Nodes, MaxSent, HasBug
VARIABLES active, black, balance, token, sent, network

Node == 0..(Nodes - 1)
Fresh == [at |-> Nodes - 1, sum |-> 0, isBlack |-> FALSE]

Init == /\ active = Node /\ black = {} /\ balance = [n \in Node |-> 0]
        /\ token = [at |-> 0, sum |-> 0, isBlack |-> TRUE] /\ sent = 0 /\ network = EmptyBag

Send(n, r) ==
  /\ n \in active /\ sent < MaxSent
  /\ sent' = sent + 1
  /\ balance' = [balance EXCEPT ![n] = @ + 1]
  /\ network' = network (+) SetToBag({[from |-> n, to |-> r]})
  /\ UNCHANGED <<active, black, token>>

Receive == \E m \in BagToSet(network) :
  /\ network' = network (-) SetToBag({m})
  /\ balance' = [balance EXCEPT ![m.to] = @ - 1]
  /\ active' = active \cup {m.to}
  /\ black' = IF HasBug THEN black ELSE black \cup {m.to}
  /\ UNCHANGED <<token, sent>>

Rest(n) == n \in active /\ active' = active \ {n} /\ UNCHANGED <<black, balance, token, sent, network>>

IsDetected == token.at = 0 /\ ~token.isBlack /\ 0 \notin active /\ 0 \notin black /\ token.sum + balance[0] = 0

Pass ==
  LET n == token.at
  IN /\ n \notin active /\ ~IsDetected
     /\ token' = IF n = 0 THEN Fresh
                 ELSE [at |-> n - 1, sum |-> token.sum + balance[n], isBlack |-> token.isBlack \/ n \in black]
     /\ black' = black \ {n}
     /\ UNCHANGED <<active, balance, sent, network>>

Next == (\E n \in Node : Rest(n) \/ \E r \in Node \ {n} : Send(n, r)) \/ Receive \/ Pass

Safe == IsDetected => active = {} /\ BagToSet(network) = {}
====
