// The configuration `bug` of deposits.ts.
module deposits {
  pure val USERS = Set("alice", "bob", "carol", "dave")
  pure val LEAST = 10^12

  var balance: str -> int
  var reward: str -> int
  var shares: str -> int
  var held: int

  pure def total(amounts: str -> int): int = USERS.fold(0, (sum, user) => sum + amounts.get(user))

  action init = all {
    balance' = USERS.mapBy(_ => 100 * LEAST),
    reward' = USERS.mapBy(_ => 0),
    shares' = USERS.mapBy(user => if (user == "alice") 1 else 0),
    held' = 0,
  }

  action invest(user) = all {
    balance.get(user) >= LEAST,
    nondet amount = LEAST.to(balance.get(user)).oneOf()
    val share = amount / total(shares)
    all {
      balance' = balance.setBy(user, old => old - amount),
      reward' = USERS.mapBy(each => reward.get(each) + share * shares.get(each)),
      shares' = shares.setBy(user, old => old + 1),
      held' = held + amount,
    }
  }

  action withdraw(user) = all {
    reward.get(user) > 0,
    balance' = balance.setBy(user, old => old + reward.get(user)),
    reward' = reward.set(user, 0),
    shares' = shares,
    held' = held - reward.get(user),
  }

  action step = {
    nondet user = USERS.oneOf()
    any { invest(user), withdraw(user) }
  }

  val safe = total(reward) == held
}
