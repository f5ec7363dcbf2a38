/** Cancelling a job of @platformatic/job-queue: the program. */
import { Queue, RedisStorage } from '@platformatic/job-queue'
import type { RoleContext } from 'faultline/simulation'

export async function app({ show }: RoleContext) {
  const queue = new Queue({ storage: new RedisStorage({ url: 'redis://cache' }) })
  queue.execute(async () => {
    show.hasRun = true
    return 'sent'
  })
  await queue.start()
  return {
    async sendAndCancel() {
      await queue.enqueue('mail', {})
      return (await queue.cancel('mail')).status
    },
  }
}
