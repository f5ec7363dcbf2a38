// The configuration `bug` of lottery.ts.
module lottery {
  pure val USERS = Set("owner", "bob", "eve")
  pure val NUMBERS = 1.to(5)
  pure val STAKES = 0.to(10)

  type Transaction = { kind: str, sender: str, numbers: List[int], stakes: List[int] }

  var pool: Set[Transaction]
  var isClosed: bool
  var winner: int
  var sold: List[int]

  action init = all { pool' = Set(), isClosed' = false, winner' = 0, sold' = [] }

  action submit(kind: str, tickets: Set[int], stakes: Set[int]): bool = {
    nondet sender = USERS.oneOf()
    nondet count = tickets.oneOf()
    nondet number = 1.to(3).setOfMaps(NUMBERS).oneOf()
    nondet stake = 1.to(3).setOfMaps(stakes).oneOf()
    val transaction = {
      kind: kind,
      sender: sender,
      numbers: [number.get(1), number.get(2), number.get(3)].slice(0, count),
      stakes: [stake.get(1), stake.get(2), stake.get(3)].slice(0, count),
    }
    all { pool' = pool.union(Set(transaction)), isClosed' = isClosed, winner' = winner, sold' = [] }
  }

  action commit = all {
    pool != Set(),
    nondet transaction = pool.oneOf()
    val command = if (transaction.sender == "owner") transaction.kind else ""
    val isSold = winner == 0 and (transaction.kind == "buyMany" or (transaction.kind == "buy" and not(isClosed)))
    all {
      pool' = pool.exclude(Set(transaction)),
      isClosed' = (command == "close" or (isClosed and command != "reset")),
      winner' = if (command == "reset") 0 else if (command == "draw" and isClosed and winner == 0) transaction.numbers[0] else winner,
      sold' = if (isSold) transaction.numbers else [],
    },
  }

  action step = any {
    submit("reset", Set(0), Set(0)),
    submit("close", Set(0), Set(0)),
    submit("draw", Set(1), Set(0)),
    submit("buy", Set(1), STAKES),
    submit("buyMany", 1.to(3), STAKES),
    commit,
  }

  val safe = not(isClosed) or sold.length() == 0 or not(pool.exists(each =>
    each.kind == "draw" and each.sender == "owner" and sold.select(number => number == each.numbers[0]).length() > 0))
}
