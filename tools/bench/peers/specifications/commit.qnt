// The twin of commit.ts.
module commit {
  const Participants: int
  const HasBug: bool

  var phase: int -> str
  var decision: str
  var votes: Set[int]
  var msgs: Set[{ kind: str, sender: int }]

  pure val PARTICIPANTS = 1.to(Participants)
  pure val NEEDED = if (HasBug) Participants / 2 + 1 else Participants

  action init = all { phase' = PARTICIPANTS.mapBy(_ => "working"), decision' = "none", votes' = Set(), msgs' = Set() }

  action vote(p) = all {
    phase.get(p) == "working",
    phase' = phase.set(p, "prepared"),
    msgs' = msgs.union(Set({ kind: "vote", sender: p })),
    decision' = decision, votes' = votes,
  }

  action giveUp(p) = all {
    phase.get(p) == "working",
    phase' = phase.set(p, "abort"),
    decision' = decision, votes' = votes, msgs' = msgs,
  }

  action count(p) = all {
    decision == "none",
    not(votes.contains(p)),
    msgs.contains({ kind: "vote", sender: p }),
    votes' = votes.union(Set(p)),
    phase' = phase, decision' = decision, msgs' = msgs,
  }

  action decide(outcome) = all {
    decision == "none",
    outcome == "commit" implies votes.size() >= NEEDED,
    decision' = outcome,
    msgs' = msgs.union(Set({ kind: outcome, sender: 0 })),
    phase' = phase, votes' = votes,
  }

  action learn(p, outcome) = all {
    Set("working", "prepared").contains(phase.get(p)),
    msgs.contains({ kind: outcome, sender: 0 }),
    phase' = phase.set(p, outcome),
    decision' = decision, votes' = votes, msgs' = msgs,
  }

  action step = {
    nondet p = PARTICIPANTS.oneOf()
    any {
      vote(p), giveUp(p), count(p),
      nondet outcome = Set("commit", "abort").oneOf()
      any { decide(outcome), learn(p, outcome) },
    }
  }

  val safe = not(PARTICIPANTS.exists(p => phase.get(p) == "commit") and PARTICIPANTS.exists(p => phase.get(p) == "abort"))
}
