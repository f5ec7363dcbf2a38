/** groupmq's delayed jobs: the program. */
import { Queue, Worker } from 'groupmq'
import { Redis } from 'ioredis'

const open = () => new Queue({ redis: new Redis({ host: 'cache' }), namespace: 'q' })

export function producer() {
  const queue = open()
  return {
    add: async (name: string, delay: number) =>
      void (await queue.add({ groupId: 'g', data: { name, due: Date.now() + delay }, delay })),
  }
}
export function worker({ show }) {
  const handler = async ({ data }) => {
    show.ran = [...(show.ran ?? []), data.name]
    if (Date.now() < data.due) show.early = data.name
  }
  new Worker({ queue: open(), handler })
}
