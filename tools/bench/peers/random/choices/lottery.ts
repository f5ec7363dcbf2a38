/**
 * A lottery contract behind a pool of pending transactions. Unless it is `fixed`, it sells several tickets at once even after it
 * has closed, so a buyer can copy the number from a pending draw. `lottery.qnt` is the same.
 */
import { anyValue, choose, oneOf, range, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
import { List, Record, Set as ValueSet } from 'immutable'

const USERS = ['owner', 'bob', 'eve'] as const
const NUMBERS = range(1, 5)
const STAKES = range(0, 10)

const Transaction = Record({ kind: '', sender: '', numbers: List<number>(), stakes: List<number>() })
type Transaction = ReturnType<typeof Transaction>

const { machine, forSome } = variables((_: { fixed: boolean }) => ({
  pool: anyValue<ValueSet<Transaction>>(),
  isClosed: oneOf(false, true),
  winner: oneOf(0, ...NUMBERS),
  /** The numbers that the last step sold. */
  sold: anyValue<List<number>>(),
}))

const submit = (kind: string, tickets: readonly number[], stakes: readonly number[]) =>
  forSome(USERS, (sender) => ({ pool }) => {
    const numbers = List(range(1, choose('tickets', tickets)).map(() => choose('number', NUMBERS)))
    const transaction = Transaction({ kind, sender, numbers, stakes: numbers.map(() => choose('stake', stakes)) })
    return { pool: pool.add(transaction), sold: List<number>() }
  })

const lottery = machine({
  name: 'lottery',
  configs: { bug: { fixed: false }, correct: { fixed: true } },
  init: () => ({ pool: ValueSet(), isClosed: false, winner: 0, sold: List() }),
  actions: ({ fixed }) => ({
    Reset: submit('reset', [0], [0]),
    Close: submit('close', [0], [0]),
    Draw: submit('draw', [1], [0]),
    Buy: submit('buy', [1], STAKES),
    BuyMany: submit('buyMany', [1, 2, 3], STAKES),
    Commit: ({ pool, isClosed, winner }) => {
      const transaction = choose('transaction', pool)
      const { kind, sender, numbers } = transaction
      const done = { pool: pool.delete(transaction), sold: List<number>() }
      if (kind === 'buy' || kind === 'buyMany') {
        const isOpen = !isClosed || (kind === 'buyMany' && !fixed)
        return isOpen && winner === 0 ? { ...done, sold: numbers } : done
      }
      if (sender !== 'owner') return done
      if (kind === 'draw') return isClosed && winner === 0 ? { ...done, winner: numbers.first()! } : done
      return kind === 'close' ? { ...done, isClosed: true } : { ...done, isClosed: false, winner: 0 }
    },
  }),
})

export const checks = machineSuite(lottery, [
  always('nobody buys a number that is being drawn', ({ isClosed, pool, sold }) => {
    const isCopied = ({ kind, sender, numbers }: Transaction) =>
      kind === 'draw' && sender === 'owner' && sold.includes(numbers.first()!)
    return !isClosed || sold.isEmpty() || !pool.some(isCopied)
  }),
])
