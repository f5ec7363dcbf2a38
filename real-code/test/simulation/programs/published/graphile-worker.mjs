// graphile/worker#580: addJob with a key, while a worker takes the job of that key.
import { makeWorkerUtils, runOnce } from 'graphile-worker'
import pg from 'pg'

export function app() {
  const pgPool = new pg.Pool({ host: 'db' })
  return {
    async add() {
      const utils = await makeWorkerUtils({ pgPool })
      const job = await utils.addJob('sync', {}, { jobKey: 'k' })
      return job?.id ?? 'dropped'
    },
    work: () => runOnce({ pgPool, noHandleSignals: true, taskList: { sync() {} } }),
  }
}
