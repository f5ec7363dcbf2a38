/** Routes that generate values or leave work to timers. The variable JOB selects a periodic job. */
import { randomBytes, randomInt, randomUUID } from 'node:crypto'
import http from 'node:http'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: 'postgres://db/theatre' })
const sql = async (text, ...values) => (await pool.query(text, values)).rows

const HOUR_MS = 3_600_000
const TAKE_SEAT = 'with taken as (update show set free = free - 1 returning free)'

async function loseUpdate(column, change) {
  const [{ value }] = await sql(`select ${column} as value from show`)
  await sql(`update show set ${column} = $1`, change(value))
}

async function holdAfterCheck(who) {
  if ((await sql('select from hold')).length > 0) return
  await sql(`${TAKE_SEAT} insert into hold values ($1, $2)`, who, new Date(Date.now() + 600_000))
}

const insertPayment = (key, id) => sql('insert into payment values ($1, $2) on conflict do nothing', key, id)

const routes = {
  /** Concurrent requests draw other numbers for the pin than any serial run does. */
  async pin(who) {
    const id = randomUUID()
    await sql('select 1')
    const pin = randomInt(100_000, 1_000_000)
    await sql(`${TAKE_SEAT} insert into ticket (who, code, seat) select $1, $2, free from taken`, who + id, pin)
    return { id, pin }
  },
  async defaults(who) {
    const [ticket] = await sql('insert into ticket (who) values ($1) returning *', who)
    const [{ free }] = await sql(`${TAKE_SEAT} table taken`)
    return {
      ...ticket,
      free,
      number: `T-${String(ticket.id).padStart(5, '0')}`,
      token: randomBytes(9).toString('base64'),
    }
  },
  async numbered(who) {
    const [{ count }] = await sql('select count(*) from payment')
    await insertPayment(`T000${count}${randomBytes(4).toString('hex')}`, who)
  },
  async closeOnce() {
    const [show] = await sql('select closes from show')
    return show.closes ? show : (await sql('update show set closes = clock_timestamp() returning closes'))[0]
  },
  async touch() {
    const now = Date.now()
    await sql('update show set closes = $1', new Date(now))
    await sql('update show set taken = $1', now + 500)
  },
  seats: (seat) => loseUpdate('taken', (taken) => taken + seat),
  prize: () => loseUpdate('free', (free) => free + randomInt(1_000, 9_000)),
  extend: () => loseUpdate('closes', (closes) => new Date(Number(closes ?? Date.now()) + 100)),
  stamp: (who) =>
    sql('insert into payment values ($1, $2) on conflict (key) do update set id = $2', Date.now().toString(36), who),

  hold: holdAfterCheck,
  holdEach: (who) => sql('insert into hold values ($1, $2)', who, new Date(Date.now() + 600_000)),
  async count(who) {
    const [{ free }] = await sql('with paid as (insert into payment values ($1)) select free from show', who)
    await sql('update show set free = $1', free - 1)
  },

  async payWithOwnId(key) {
    const id = randomUUID()
    await insertPayment(key, id)
    return { id }
  },
  async payWithStoredId(key) {
    await insertPayment(key, randomUUID())
    return { ...(await sql('select id from payment'))[0], requestId: randomUUID() }
  },
  async withdrawClaim(who) {
    await insertPayment(who, '')
    if ((await sql('select from payment')).length === 1) return {}
    await sql('delete from payment where key = $1', who)
    return { status: 409 }
  },
}

const EXPIRED = 'delete from hold where until < $1 returning who'
const jobs = {
  cleanup: () => sql(EXPIRED, new Date()),
  restock: () => sql(`with gone as (${EXPIRED}) update show set free = free + (select count(*) from gone)`, new Date()),
  recount: () => sql('update show set free = 5 - (select count(*) from payment)'),
}
const { JOB, PERIOD_MS = HOUR_MS } = process.env
if (JOB) setInterval(jobs[JOB], Number(PERIOD_MS))

http
  .createServer(async (req, res) => {
    const [, route, argument] = req.url.split('/')
    const body = (await routes[route](argument)) ?? {}
    res.writeHead(body.status ?? 200, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  })
  .listen(3000)
