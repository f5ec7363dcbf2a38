/** The target table. It merges each batch in one transaction, and may report an error instead of the result. */
import type { List } from 'immutable'
import { type Change, type Context, choose, next, type Received, role, send, Table, type WriteError } from './state.js'

/**
 * Every change is matched against the rows from before the write, and not against the other changes. So two upserts of
 * one key in a write leave two rows, and a delete misses an upsert beside it.
 */
function merge(rows: List<Change>, changes: List<Change>, { rules, config }: Context): List<Change> {
  const winners = changes.filter((change) =>
    rows.every((row) => row.key !== change.key || rules.supersedes(change, row, config)),
  )
  const kept = rows.filter((row) => !winners.some(({ key }) => key === row.key))
  const added = winners.filter(({ value }) => value !== null || config.merge === 'tombstones')
  return kept.concat(added).sortBy(({ key }) => key)
}

function apply(state: Table, { epoch, batch }: Received<'write'>, context: Context): Table {
  const merged = state.set('rows', merge(state.rows, batch.changes, context))
  switch (context.config.guard) {
    case 'none':
      return merged
    case 'epoch':
      return epoch < state.epoch ? state : merged.set('epoch', epoch)
    case 'offset':
      return context.rules.isApplied(batch, state.offset) ? state : merged.set('offset', batch.end)
  }
}

function write(state: Table, message: Received<'write'>, context: Context) {
  const { from, epoch, request } = message
  const applied = apply(state, message, context)
  const success = next(applied, send(from, { type: 'written', epoch, request }))
  if (state.errors.size >= context.config.errors) return success
  const failure = (table: Table, error: WriteError) =>
    next(table.set('errors', table.errors.push(error)), send(from, { type: 'failed', epoch, request }))
  return choose({
    success,
    'error before the write': failure(state, 'error before the write'),
    'error after the write': failure(applied, 'error after the write'),
  })
}

export const table = role({ reliable: true, init: () => Table(), receive: { write } })
