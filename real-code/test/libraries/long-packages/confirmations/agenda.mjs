/** Two instances save one unique job: first one after the other, and then while the first one's INSERT is slow. */
import { PostgresBackend } from '@agendajs/postgres-backend'
import { Agenda } from 'agenda'
import { finish, postgresUrl, slowLink, startPostgres, until } from './servers.mjs'

const runs = { serial: 0, concurrent: 0 }
async function open(port) {
  const backend = new PostgresBackend({ connectionString: postgresUrl(port) })
  const agenda = new Agenda({ backend, processEvery: 100 })
  agenda.define('mail', async (job) => void runs[job.attrs.data.to]++)
  await agenda.ready
  return agenda
}
const save = (agenda, to) => agenda.create('mail', { to }).unique({ 'data.to': to }, { insertOnly: true }).save()

const port = await startPostgres()
const link = await slowLink(port)
const [slow, fast] = [await open(link.port), await open(port)]
await save(slow, 'serial')
await save(fast, 'serial')

const held = link.hold(/insert into/i)
const saved = save(slow, 'concurrent')
const release = await held
await save(fast, 'concurrent')
release()
await saved

await fast.start()
await until(async () => (await fast.queryJobs()).jobs.every((job) => job.lastFinishedAt))
finish(runs)
