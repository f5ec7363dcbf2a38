// The twin of termination.ts.
module termination {
  const Nodes: int
  const MaxSent: int
  const HasBug: bool

  var active: Set[int]
  var black: Set[int]
  var balance: int -> int
  var token: { at: int, sum: int, isBlack: bool }
  var sent: int
  var network: { sender: int, receiver: int } -> int

  pure val NODES = 0.to(Nodes - 1)

  pure def withCopy(bag, m) = bag.put(m, if (bag.keys().contains(m)) bag.get(m) + 1 else 1)
  pure def withoutCopy(bag, m) =
    if (bag.get(m) > 1) bag.set(m, bag.get(m) - 1) else bag.keys().exclude(Set(m)).mapBy(other => bag.get(other))

  action init = all {
    active' = NODES, black' = Set(), balance' = NODES.mapBy(_ => 0),
    token' = { at: 0, sum: 0, isBlack: true }, sent' = 0, network' = Map(),
  }

  action send(n, r) = all {
    active.contains(n),
    sent < MaxSent,
    sent' = sent + 1,
    balance' = balance.setBy(n, old => old + 1),
    network' = network.withCopy({ sender: n, receiver: r }),
    active' = active, black' = black, token' = token,
  }

  action receive(m) = all {
    network' = network.withoutCopy(m),
    balance' = balance.setBy(m.receiver, old => old - 1),
    active' = active.union(Set(m.receiver)),
    black' = if (HasBug) black else black.union(Set(m.receiver)),
    token' = token, sent' = sent,
  }

  action rest(n) = all {
    active.contains(n),
    active' = active.exclude(Set(n)),
    black' = black, balance' = balance, token' = token, sent' = sent, network' = network,
  }

  val isDetected = and {
    token.at == 0, not(token.isBlack), not(active.contains(0)), not(black.contains(0)), token.sum + balance.get(0) == 0,
  }

  action pass = {
    val n = token.at
    all {
      not(active.contains(n)),
      not(isDetected),
      token' = if (n == 0) { at: Nodes - 1, sum: 0, isBlack: false }
        else { at: n - 1, sum: token.sum + balance.get(n), isBlack: token.isBlack or black.contains(n) },
      black' = black.exclude(Set(n)),
      active' = active, balance' = balance, sent' = sent, network' = network,
    }
  }

  action step = any {
    nondet n = NODES.oneOf()
    any { rest(n), nondet r = NODES.exclude(Set(n)).oneOf() send(n, r) },
    nondet m = network.keys().oneOf() receive(m),
    pass,
  }

  val safe = isDetected implies (active == Set() and network.keys() == Set())
}
