/**
 * A payment with an idempotency key, on the `pg` driver. It is retried if the connection breaks.
 *
 * The bug: the key is looked up once, before the first attempt. If the reply to COMMIT is lost, the payment has
 * happened, and the retry makes it again. The fix claims the key inside each attempt, where its unique index decides.
 */
import pg from 'pg'

const ATTEMPTS = 2

export function app({ config }: { config: { claimsKey: boolean } }) {
  const pool = new pg.Pool({ host: 'db' })
  // Without these listeners, a broken connection ends the process.
  pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

  async function attempt(key: string, amount: number) {
    const client = await pool.connect()
    try {
      await client.query('begin')
      const claim = await client.query('insert into payments values ($1) on conflict do nothing', [key])
      if (!config.claimsKey || claim.rowCount === 1)
        await client.query('update accounts set balance = balance - $1', [amount])
      await client.query('commit')
      client.release()
    } catch (error) {
      client.release(true)
      throw error
    }
  }

  return {
    async pay(key: string, amount: number) {
      const known = await pool.query('select from payments where key = $1', [key])
      if (known.rowCount === 1) return
      for (let number = 1; ; number++)
        try {
          return await attempt(key, amount)
        } catch (error) {
          if (number === ATTEMPTS) throw error
        }
    },
  }
}
