---- MODULE backup ----
\* The twin of backup.ts.
EXTENDS Naturals, Sequences
CONSTANTS Backups, MaxLog, Values, HasBug
VARIABLES primary, log, acked, committed, msgs

Backup == 1..Backups
Value == 1..Values
Message(type, b, index, value) == [type |-> type, backup |-> b, index |-> index, value |-> value]

Init == /\ primary = <<>> /\ log = [b \in Backup |-> <<>>] /\ acked = [b \in Backup |-> 0]
        /\ committed = 0 /\ msgs = {}

Write(v) == Len(primary) < MaxLog /\ primary' = Append(primary, v) /\ UNCHANGED <<log, acked, committed, msgs>>

Replicate(b) == \E i \in (acked[b] + 1)..Len(primary) :
  /\ Message("entry", b, i, primary[i]) \notin msgs
  /\ msgs' = msgs \cup {Message("entry", b, i, primary[i])}
  /\ UNCHANGED <<primary, log, acked, committed>>

Receive == \E m \in msgs :
  LET b == m.backup
  IN IF m.type = "ack"
     THEN /\ acked' = [acked EXCEPT ![b] = IF m.index > @ THEN m.index ELSE @]
          /\ msgs' = msgs \ {m}
          /\ UNCHANGED <<primary, log, committed>>
     ELSE LET isNext == m.index = Len(log[b]) + 1 \/ (HasBug /\ m.index > Len(log[b]))
              longer == IF isNext THEN Append(log[b], m.value) ELSE log[b]
          IN /\ log' = [log EXCEPT ![b] = longer]
             /\ msgs' = (msgs \ {m}) \cup {Message("ack", b, Len(longer), 0)}
             /\ UNCHANGED <<primary, acked, committed>>

Lose == \E m \in msgs : msgs' = msgs \ {m} /\ UNCHANGED <<primary, log, acked, committed>>

Commit == /\ \A b \in Backup : acked[b] > committed
          /\ committed' = committed + 1
          /\ UNCHANGED <<primary, log, acked, msgs>>

Next == (\E v \in Value : Write(v)) \/ (\E b \in Backup : Replicate(b)) \/ Receive \/ Lose \/ Commit

Safe == \A b \in Backup : SubSeq(log[b], 1, committed) = SubSeq(primary, 1, committed)
====
