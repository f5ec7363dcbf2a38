/**
 * A transactional outbox on the `pg` driver. The shop commits each order together with an outbox row, and a relay polls
 * the table and publishes the rows.
 *
 * The bug: the relay remembers the greatest id that it has published. An id is drawn at the insert, not at the commit,
 * so a row with a smaller id can appear later, and is never read. The fix deletes the rows that were published instead.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { RoleContext } from 'faultline/simulation'
import pg from 'pg'

type Context = RoleContext<unknown, { deletesRows: boolean }, unknown, { published: string[] }>

const POLL_MS = 500

export function shop() {
  const pool = new pg.Pool({ host: 'db' })
  return {
    async place(id: string) {
      await pool.query(
        'with placed as (insert into orders values ($1) returning id) insert into outbox (order_id) table placed',
        [id],
      )
    },
  }
}

export function relay({ config, show }: Context): void {
  const pool = new pg.Pool({ host: 'db' })
  let lastId = 0
  show.published = []

  async function publishNewRows() {
    const { rows } = await pool.query('select id, order_id from outbox where id > $1 order by id', [lastId])
    for (const { id, order_id } of rows) {
      show.published.push(order_id)
      if (config.deletesRows) await pool.query('delete from outbox where id = $1', [id])
      else lastId = id
    }
  }

  void (async () => {
    for (;;) {
      await sleep(POLL_MS)
      await publishNewRows()
    }
  })()
}
