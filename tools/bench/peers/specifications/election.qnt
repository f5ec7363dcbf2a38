// The twin of election.ts.
module election {
  const Servers: int
  const Candidates: int
  const MaxTerm: int
  const HasBug: bool

  var term: int -> int
  var votedFor: int -> int
  var leaders: Set[{ server: int, term: int }]
  var msgs: Set[{ kind: str, sender: int, receiver: int, term: int }]

  pure val SERVERS = 1.to(Servers)

  pure def message(kind, sender, receiver, t) = { kind: kind, sender: sender, receiver: receiver, term: t }

  action init = all { term' = SERVERS.mapBy(_ => 0), votedFor' = SERVERS.mapBy(_ => 0), leaders' = Set(), msgs' = Set() }

  action campaign(s) = all {
    term.get(s) < MaxTerm,
    term' = term.set(s, term.get(s) + 1),
    votedFor' = votedFor.set(s, s),
    msgs' = msgs.union(SERVERS.exclude(Set(s)).map(r => message("ask", s, r, term.get(s) + 1))),
    leaders' = leaders,
  }

  action answer(s) = {
    nondet m = msgs.filter(m => m.kind == "ask" and m.receiver == s).oneOf()
    if (m.term > term.get(s)) all {
      term' = term.set(s, m.term),
      votedFor' = votedFor.set(s, m.sender),
      msgs' = msgs.exclude(Set(m)).union(Set(message("vote", s, m.sender, m.term))),
      leaders' = leaders,
    } else all { msgs' = msgs.exclude(Set(m)), term' = term, votedFor' = votedFor, leaders' = leaders }
  }

  action win(s) = {
    val voters = msgs.filter(m => m.kind == "vote" and m.receiver == s and (HasBug or m.term == term.get(s))).map(m => m.sender)
    val leader = { server: s, term: term.get(s) }
    all {
      votedFor.get(s) == s,
      not(leaders.contains(leader)),
      2 * (voters.size() + 1) > Servers,
      leaders' = leaders.union(Set(leader)),
      term' = term, votedFor' = votedFor, msgs' = msgs,
    }
  }

  action step = any {
    nondet s = 1.to(Candidates).oneOf()
    any { campaign(s), win(s) },
    nondet s = SERVERS.oneOf() answer(s),
  }

  val safe = leaders.forall(a => leaders.forall(b => a.term == b.term implies a.server == b.server))
}
