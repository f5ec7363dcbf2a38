// The twin of paxos.ts.
module paxos {
  const Acceptors: int
  const Ballots: int
  const HasBug: bool

  type Message = { kind: str, sender: int, ballot: int, voted: int, value: str }

  var promised: int -> int
  var vote: int -> { ballot: int, value: str }
  var msgs: Set[Message]

  pure val ACCEPTORS = 1.to(Acceptors)
  pure val BALLOTS = 1.to(Ballots)
  pure val VALUES = Set("x", "y")
  pure val QUORUMS = ACCEPTORS.powerset().filter(q => q.size() == Acceptors / 2 + 1)

  pure def message(kind, sender, ballot, voted, value) =
    { kind: kind, sender: sender, ballot: ballot, voted: voted, value: value }

  action send(m) = all { not(msgs.contains(m)), msgs' = msgs.union(Set(m)) }

  action init = all {
    promised' = ACCEPTORS.mapBy(_ => 0),
    vote' = ACCEPTORS.mapBy(_ => { ballot: 0, value: "" }),
    msgs' = Set(),
  }

  action prepare(b) = all { send(message("prepare", 0, b, 0, "")), promised' = promised, vote' = vote }

  action promise(a) = {
    nondet m = msgs.filter(m => m.kind == "prepare" and m.ballot > promised.get(a)).oneOf()
    all {
      promised' = promised.set(a, m.ballot),
      send(message("promise", a, m.ballot, vote.get(a).ballot, vote.get(a).value)),
      vote' = vote,
    }
  }

  def isSafe(q, b, v) = {
    val promises = msgs.filter(m => m.kind == "promise" and m.ballot == b and q.contains(m.sender))
    q.forall(a => promises.exists(m => m.sender == a)) and or {
      HasBug,
      promises.forall(m => m.voted == 0),
      promises.exists(m => m.value == v and promises.forall(n => n.voted <= m.voted)),
    }
  }

  action propose(b, v) = all {
    not(msgs.exists(m => m.kind == "propose" and m.ballot == b)),
    QUORUMS.exists(q => isSafe(q, b, v)),
    send(message("propose", 0, b, 0, v)),
    promised' = promised,
    vote' = vote,
  }

  action accept(a) = {
    nondet m = msgs.filter(m => m.kind == "propose" and m.ballot >= promised.get(a)).oneOf()
    all {
      send(message("accept", a, m.ballot, 0, m.value)),
      promised' = promised.set(a, m.ballot),
      vote' = vote.set(a, { ballot: m.ballot, value: m.value }),
    }
  }

  action step = any {
    nondet b = BALLOTS.oneOf()
    any { prepare(b), nondet v = VALUES.oneOf() propose(b, v) },
    nondet a = ACCEPTORS.oneOf()
    any { promise(a), accept(a) },
  }

  def isChosen(v) = BALLOTS.exists(b => QUORUMS.exists(q => q.forall(a => msgs.contains(message("accept", a, b, 0, v)))))

  val safe = VALUES.filter(v => isChosen(v)).size() <= 1
}
