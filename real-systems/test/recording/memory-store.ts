/** A correct in-memory implementation of every workload, as an adapter. */
import type { Adapter, OperationOutcome, RecorderOperation } from '../../recording/adapter.js'

export const rowsInRange = (table: ReadonlyMap<number, number>, [, low, high]: readonly ['keys', number, number]) =>
  [...table].filter(([key]) => low <= key && key <= high)

export class MemoryStore {
  readonly registers = new Map<number, number>()
  readonly lists = new Map<number, readonly number[]>()

  apply(operation: RecorderOperation): OperationOutcome {
    const { registers, lists } = this
    const append = (key: number, element: number) => lists.set(key, [...(lists.get(key) ?? []), element])
    switch (operation.f) {
      case 'read':
        return { type: 'ok', value: registers.get(operation.key) ?? null }
      case 'write':
        registers.set(operation.key, operation.value)
        return { type: 'ok' }
      case 'cas': {
        const matches = registers.get(operation.key) === operation.value[0]
        if (matches) registers.set(operation.key, operation.value[1])
        return { type: 'ok', value: matches }
      }
      case 'add':
        append(operation.key, operation.value)
        return { type: 'ok' }
      case 'read-set':
        return { type: 'ok', value: lists.get(operation.key) ?? [] }
      case 'txn':
        for (const step of operation.value) {
          if (step[0] === 'r') step[2] = lists.get(step[1]) ?? []
          else append(step[1], step[2])
        }
        return { type: 'ok', value: operation.value }
      case 'row-txn':
        for (const step of operation.value) {
          if (step[0] === 'insert') registers.set(step[1], step[2])
          else step[2] = rowsInRange(registers, step[1])
        }
        return { type: 'ok', value: operation.value }
      case 'read-balances':
        return { type: 'ok', value: Object.fromEntries(registers) }
      case 'transfer': {
        const { from, to, amount } = operation.value
        if (registers.get(from)! < amount) return { type: 'fail', error: 'insufficient funds' }
        registers.set(from, registers.get(from)! - amount).set(to, registers.get(to)! + amount)
        return { type: 'ok' }
      }
    }
  }
}

export type Interceptor = (operation: RecorderOperation, apply: () => OperationOutcome) => unknown

/** `intercept` plants bugs and mistakes. */
export function memoryAdapter(intercept: Interceptor = (_, apply) => apply()): Adapter<unknown, RecorderOperation> {
  const store = new MemoryStore()
  return {
    workloads: ['register', 'compare-and-set', 'list-append', 'phantom', 'set', 'bank'],
    setup({ balances }) {
      for (const [account, balance] of Object.entries(balances)) store.registers.set(Number(account), balance)
    },
    invoke: (operation) => intercept(operation, () => store.apply(operation)) as OperationOutcome,
  }
}
