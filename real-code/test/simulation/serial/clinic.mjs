/** Ten methods with a concurrency or retry bug, and ten that are correct, on one PostgreSQL schema. */
import pg from 'pg'

const pool = new pg.Pool({ connectionString: 'postgres://db/clinic' })
pool.on('error', () => {})
pool.on('connect', (client) => client.on('error', () => {}))

const queryOn =
  (client) =>
  async (text, ...values) =>
    (await client.query(text, values)).rows
const sql = queryOn(pool)

async function inTransaction(work, isolation = 'read committed') {
  const client = await pool.connect()
  try {
    await client.query(`begin isolation level ${isolation}`)
    const result = await work(queryOn(client))
    await client.query('commit')
    return result
  } catch (error) {
    await client.query('rollback').catch(() => {})
    throw error
  } finally {
    client.release()
  }
}

const exists = async (rows) => (await rows).length > 0
const reserve = (run, name) => exists(run('insert into names values ($1) on conflict do nothing returning 1', name))
const charge = (run) => run('update accounts set balance = balance - 3 where id = 1')
const goOffCall = (isolation) => (doctor) =>
  inTransaction(async (run) => {
    if ((await run('select from doctors where on_call')).length < 2) return false
    await run('update doctors set on_call = false where name = $1', doctor)
    return true
  }, isolation)

async function transfer(run, amount) {
  await run('update accounts set balance = balance - $1 where id = 1', amount)
  await run('update accounts set balance = balance + $1 where id = 2', amount)
}

const faulty = {
  async withdrawAfterCheck(amount) {
    const [{ balance }] = await sql('select balance from accounts where id = 1')
    if (balance < amount) return false
    await sql('update accounts set balance = balance - $1 where id = 1', amount)
    return true
  },
  leaveInSnapshot: goOffCall('repeatable read'),
  async registerWithoutIndex(name) {
    if (await exists(sql('select from events where text = $1', name))) return 'exists'
    await sql('insert into events (text) values ($1)', name)
    return 'new'
  },
  async registerOrThrow(name) {
    if (await exists(sql('select from names where name = $1', name))) return 'exists'
    await sql('insert into names values ($1)', name)
    return 'new'
  },
  async claimAfterRead() {
    const [{ name }] = await sql('select name from doctors where on_call order by name limit 1')
    await sql('update doctors set on_call = false where name = $1', name)
    return name
  },
  async redeemAfterRead() {
    if (!(await exists(sql("select from doctors where name = 'ann'")))) return false
    await sql("delete from doctors where name = 'ann'")
    return true
  },
  transferInTwoCommits: (amount) => transfer(sql, amount),
  async payThenRecordKey(key) {
    if (await exists(sql('select from names where name = $1', key))) return 'paid'
    await charge(sql)
    await sql('insert into names values ($1)', key)
    return 'paid'
  },
  async recordKeyThenPay(key) {
    if (await reserve(sql, key)) await charge(sql)
    return 'paid'
  },
  async payWhateverTheKey(key) {
    await reserve(sql, key)
    await charge(sql)
    return 'paid'
  },
}

const correct = {
  withdrawAtomically: (amount) =>
    exists(sql('update accounts set balance = balance - $1 where id = 1 and balance >= $1 returning 1', amount)),
  leaveSerializably: goOffCall('serializable'),
  registerWithIndex: async (name) => ((await reserve(sql, name)) ? 'new' : 'exists'),
  async claimWithLock() {
    const free = 'select name from doctors where on_call order by name limit 1 for update skip locked'
    return (await sql(`update doctors set on_call = false where name = (${free}) returning name`))[0].name
  },
  transferInOneCommit: (amount) => inTransaction((run) => transfer(run, amount)),
  payWithKeyInOneCommit: (key) =>
    inTransaction(async (run) => {
      if (await reserve(run, key)) await charge(run)
      return 'paid'
    }),
  async insertThenCount(text) {
    await sql('insert into events (text) values ($1)', text)
    return (await sql('select count(*) from events'))[0].count
  },
  drawIdBeforeLock: (user) =>
    inTransaction(async (run) => {
      const [{ id }] = await run('insert into events (text) values ($1) returning id', user)
      const [{ balance }] = await run('update accounts set balance = balance - 1 where id = 1 returning balance')
      await run('insert into names values ($1)', `${user}:${id}:${balance}`)
      return id
    }),
  async depositOrConflict(amount) {
    const [{ balance }] = await sql('select balance from accounts where id = 1')
    const update = 'update accounts set balance = $1 where id = 1 and balance = $2 returning 1'
    return { status: (await exists(sql(update, balance + amount, balance))) ? 200 : 409 }
  },
  async insertUuidAndTime(user) {
    const id = crypto.randomUUID()
    await sql('insert into events (text) values ($1)', user + id + new Date().toISOString())
    return id
  },
}

async function addUnsafely(table, amount) {
  const [{ total }] = await sql(`select total from ${table}`)
  await sql(`update ${table} set total = $1::numeric + $2`, total, amount)
}

const others = {
  /** The other write keeps a pass from being vacuous. */
  addToLarge: (amount) => charge(sql).then(() => addUnsafely('large', amount)),
  addToPrecise: (amount) => charge(sql).then(() => addUnsafely('precise', amount)),
  chargeThenRefresh: () => charge(sql).then(() => sql('refresh materialized view totals')),
  async addLater(amount) {
    await charge(sql)
    setTimeout(() => addUnsafely('precise', amount), 5000)
  },
  async addLaterAtomically(amount) {
    setTimeout(() => sql('update precise set total = total + $1', amount), 5000)
  },
  async storePassword(user) {
    const salted = Buffer.from(crypto.getRandomValues(new Uint8Array(39)))
      .toString('base64')
      .replaceAll('+', '.')
    await sql('select 1')
    await sql('insert into events (text) values ($1)', `${user} $2b$10$${salted}`)
    await sql('insert into names values ($1)', `$2b$10$${Math.random().toString(36).padEnd(40, '/')}`)
  },
  /** The lost update leaves 1 where a serial run has 2, and those are also the ids of the events. */
  async countVisit(user) {
    await sql('insert into events (text) values ($1)', user)
    const [{ balance }] = await sql('select balance from accounts where id = 2')
    await sql('update accounts set balance = $1 where id = 2', balance + 1)
  },
  /** A job finishes the transfer, so the state after a crash is torn only until its timer fires. */
  async transferLater(amount) {
    await sql(
      'with debit as (update accounts set balance = balance - $1 where id = 1) insert into names values ($1::text)',
      amount,
    )
    await finishTransfers()
  },
}

const finishTransfers = () =>
  sql(`with due as (delete from names returning name::int as amount)
    update accounts set balance = balance + (select sum(amount) from due) where id = 2 and exists (table due)`)

export function app({ config }) {
  if (config.recovers) setInterval(finishTransfers, 1000)
  return { ...faulty, ...correct, ...others }
}
