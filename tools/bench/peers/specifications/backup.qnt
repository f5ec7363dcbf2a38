// The twin of backup.ts.
module backup {
  const Backups: int
  const MaxLog: int
  const Values: int
  const HasBug: bool

  var primary: List[int]
  var log: int -> List[int]
  var acked: int -> int
  var committed: int
  var msgs: Set[{ kind: str, backup: int, index: int, value: int }]

  pure val BACKUPS = 1.to(Backups)

  pure def message(kind, b, index, value) = { kind: kind, backup: b, index: index, value: value }

  action init = all {
    primary' = [], log' = BACKUPS.mapBy(_ => []), acked' = BACKUPS.mapBy(_ => 0), committed' = 0, msgs' = Set(),
  }

  action write(v) = all {
    primary.length() < MaxLog,
    primary' = primary.append(v),
    log' = log, acked' = acked, committed' = committed, msgs' = msgs,
  }

  action replicate(b) = all {
    acked.get(b) < primary.length(),
    nondet i = (acked.get(b) + 1).to(primary.length()).oneOf()
    val m = message("entry", b, i, primary[i - 1])
    all { not(msgs.contains(m)), msgs' = msgs.union(Set(m)) },
    primary' = primary, log' = log, acked' = acked, committed' = committed,
  }

  action receive(m) = {
    val b = m.backup
    if (m.kind == "ack") all {
      acked' = acked.setBy(b, known => if (m.index > known) m.index else known),
      msgs' = msgs.exclude(Set(m)),
      primary' = primary, log' = log, committed' = committed,
    } else {
      val isNext = m.index == log.get(b).length() + 1 or (HasBug and m.index > log.get(b).length())
      val longer = if (isNext) log.get(b).append(m.value) else log.get(b)
      all {
        log' = log.set(b, longer),
        msgs' = msgs.exclude(Set(m)).union(Set(message("ack", b, longer.length(), 0))),
        primary' = primary, acked' = acked, committed' = committed,
      }
    }
  }

  action lose(m) = all {
    msgs' = msgs.exclude(Set(m)),
    primary' = primary, log' = log, acked' = acked, committed' = committed,
  }

  action commit = all {
    BACKUPS.forall(b => acked.get(b) > committed),
    committed' = committed + 1,
    primary' = primary, log' = log, acked' = acked, msgs' = msgs,
  }

  action step = any {
    nondet v = 1.to(Values).oneOf() write(v),
    nondet b = BACKUPS.oneOf() replicate(b),
    nondet m = msgs.oneOf() receive(m),
    nondet m = msgs.oneOf() lose(m),
    commit,
  }

  val safe = BACKUPS.forall(b => log.get(b).slice(0, committed) == primary.slice(0, committed))
}
