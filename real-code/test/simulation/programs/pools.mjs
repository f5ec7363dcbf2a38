import pg from 'pg'

/** Each statement waits for the only connection, which the one before it passes on. Its result is its line. */
export const queue = () => {
  const pool = new pg.Pool({ host: 'db', max: 1 })
  async function checkOut() {
    const client = await pool.connect()
    await client.query('select 8')
    client.release()
  }
  return {
    async run() {
      const first = pool.query('select 13')
      const second = checkOut()
      const third = pool.query('select 15')
      await Promise.all([first, second, third])
    },
  }
}

/** Repeats a payment that timed out, although it may have taken effect. */
export const payer = ({ config }) => {
  const pool = new pg.Pool({ host: 'db', ...config })
  const pay = () => pool.query('insert into payments values (10)')
  return { run: async () => void (await pay().catch(pay)) }
}
