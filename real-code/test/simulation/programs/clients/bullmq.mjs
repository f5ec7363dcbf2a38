import { Queue, Worker } from 'bullmq'

const connection = { host: 'cache' }

export const app = () => ({
  async run() {
    const result = new Promise((resolve) => new Worker('mail', async (job) => resolve(job.data.n), { connection }))
    await new Queue('mail', { connection }).add('welcome', { n: 1 })
    return result
  },
})
