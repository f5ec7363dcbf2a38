// The configuration `bug` of flooding.ts.
module flooding {
  pure val PROCESSES = 1.to(5)
  pure val VALUES = 1.to(7)
  pure val ROUNDS = 2
  pure val CRASHES = 2

  var round: int
  var known: int -> Set[int]
  var crashed: Set[int]

  action init = all { round' = 0, known' = PROCESSES.mapBy(_ => Set()), crashed' = Set() }

  action propose = all {
    round == 0,
    nondet proposals = PROCESSES.setOfMaps(VALUES).oneOf()
    all { round' = 1, known' = PROCESSES.mapBy(p => Set(proposals.get(p))), crashed' = crashed },
  }

  action exchange = all {
    round >= 1,
    round <= ROUNDS,
    val alive = PROCESSES.exclude(crashed)
    nondet crashing = (if (crashed.size() < CRASHES) alive.union(Set(0)) else Set(0)).oneOf()
    nondet reached = PROCESSES.powerset().oneOf()
    all {
      round' = round + 1,
      known' = PROCESSES.mapBy(p =>
        alive.filter(sender => sender != crashing or reached.contains(p)).union(Set(p)).map(sender => known.get(sender)).flatten()),
      crashed' = crashed.union(Set(crashing)).exclude(Set(0)),
    },
  }

  action step = any { propose, exchange }

  pure def least(values: Set[int]): int = values.fold(8, (best, value) => if (value < best) value else best)

  val safe = round <= ROUNDS or PROCESSES.exclude(crashed).map(p => least(known.get(p))).size() == 1
}
