/** A primary copies its log to a Map of Lists, over a network that loses messages. With the bug, a backup accepts an entry after a gap. */
import { anyValue, choose, range, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
import { List, Record, Map as ValueMap, Set as ValueSet } from 'immutable'

const Message = Record({ type: '', backup: 0, index: 0, value: 0 })

const { machine, forSome } = variables((_: { backups: number; maxLog: number; values: number; hasBug: boolean }) => ({
  primary: anyValue<List<number>>(),
  log: anyValue<ValueMap<number, List<number>>>(),
  acked: anyValue<ValueMap<number, number>>(),
  committed: anyValue<number>(),
  msgs: anyValue<ValueSet<ReturnType<typeof Message>>>(),
}))

const backup = machine({
  name: 'backup',
  configs: { default: { backups: 2, maxLog: 2, values: 2, hasBug: false } },
  init: ({ backups }) => ({
    primary: List(),
    log: ValueMap(range(1, backups).map((b) => [b, List<number>()])),
    acked: ValueMap(range(1, backups).map((b) => [b, 0])),
    committed: 0,
    msgs: ValueSet(),
  }),
  actions: ({ backups, maxLog, values, hasBug }) => ({
    Write: forSome(
      range(1, values),
      (value) =>
        ({ primary }) =>
          primary.size < maxLog && { primary: primary.push(value) },
    ),
    Replicate: forSome(range(1, backups), (b) => ({ primary, acked, msgs }) => {
      const index = choose('index', range(acked.get(b)! + 1, primary.size))
      const entry = Message({ type: 'entry', backup: b, index, value: primary.get(index - 1)! })
      return !msgs.has(entry) && { msgs: msgs.add(entry) }
    }),
    Receive: ({ log, acked, msgs }) => {
      const m = choose('m', msgs)
      if (m.type === 'ack')
        return { acked: acked.update(m.backup, (known) => Math.max(known!, m.index)), msgs: msgs.delete(m) }
      const entries = log.get(m.backup)!
      const isNext = m.index === entries.size + 1 || (hasBug && m.index > entries.size)
      const longer = isNext ? entries.push(m.value) : entries
      return {
        log: log.set(m.backup, longer),
        msgs: msgs.delete(m).add(Message({ type: 'ack', backup: m.backup, index: longer.size })),
      }
    },
    Lose: ({ msgs }) => ({ msgs: msgs.delete(choose('m', msgs)) }),
    Commit: ({ acked, committed }) => acked.every((index) => index > committed) && { committed: committed + 1 },
  }),
})

export const checks = machineSuite(backup, [
  always('every backup has the committed entries', ({ primary, log, committed }) =>
    log.every((entries) => entries.take(committed).equals(primary.take(committed))),
  ),
])
