// The twin of mutex.ts.
module mutex {
  const Nodes: int
  const MaxClock: int
  const HasBug: bool

  var clock: int -> int
  var requests: int -> (int -> int)
  var acks: int -> Set[int]
  var channels: int -> (int -> List[{ kind: str, time: int }])
  var critical: Set[int]

  pure val NODES = 1.to(Nodes)

  def broadcast(p, m) = channels.setBy(p, out => NODES.mapBy(q => if (q == p) out.get(q) else out.get(q).append(m)))
  def withRequest(p, q, time) = requests.setBy(p, known => known.set(q, time))

  action init = all {
    clock' = NODES.mapBy(_ => 1),
    requests' = NODES.mapBy(_ => NODES.mapBy(_ => 0)),
    acks' = NODES.mapBy(_ => Set()),
    channels' = NODES.mapBy(_ => NODES.mapBy(_ => [])),
    critical' = Set(),
  }

  action request(p) = all {
    requests.get(p).get(p) == 0,
    requests' = withRequest(p, p, clock.get(p)),
    acks' = acks.set(p, Set(p)),
    channels' = broadcast(p, { kind: "request", time: clock.get(p) }),
    clock' = clock, critical' = critical,
  }

  def precedes(p, q) = {
    val mine = requests.get(p).get(p)
    val theirs = requests.get(p).get(q)
    theirs == 0 or mine < theirs or (mine == theirs and (HasBug or p < q))
  }

  action enter(p) = all {
    not(critical.contains(p)),
    acks.get(p) == NODES,
    NODES.forall(q => q == p or precedes(p, q)),
    critical' = critical.union(Set(p)),
    clock' = clock, requests' = requests, acks' = acks, channels' = channels,
  }

  action leave(p) = all {
    critical.contains(p),
    critical' = critical.exclude(Set(p)),
    requests' = withRequest(p, p, 0),
    acks' = acks.set(p, Set()),
    channels' = broadcast(p, { kind: "release", time: 0 }),
    clock' = clock,
  }

  action receive(p, q) = all {
    channels.get(q).get(p) != [],
    val m = channels.get(q).get(p).head()
    val rest = channels.setBy(q, out => out.setBy(p, queue => queue.tail()))
    val later = if (m.time > clock.get(p)) m.time else clock.get(p)
    if (m.kind == "request") all {
      later < MaxClock,
      clock' = clock.set(p, later + 1),
      requests' = withRequest(p, q, m.time),
      channels' = rest.setBy(p, out => out.setBy(q, queue => queue.append({ kind: "ack", time: 0 }))),
      acks' = acks,
    } else if (m.kind == "ack") all {
      acks' = acks.setBy(p, known => known.union(Set(q))),
      channels' = rest,
      clock' = clock, requests' = requests,
    } else all {
      requests' = withRequest(p, q, 0),
      channels' = rest,
      clock' = clock, acks' = acks,
    },
    critical' = critical,
  }

  action step = {
    nondet p = NODES.oneOf()
    any { request(p), enter(p), leave(p), nondet q = NODES.exclude(Set(p)).oneOf() receive(p, q) }
  }

  val safe = critical.size() <= 1
}
