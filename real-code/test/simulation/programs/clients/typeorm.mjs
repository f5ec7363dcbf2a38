import { DataSource, EntitySchema } from 'typeorm'

const Counter = new EntitySchema({
  name: 'counters',
  columns: { id: { type: Number, primary: true }, n: { type: Number } },
})

export function app() {
  const ready = new DataSource({
    type: 'postgres',
    url: 'postgres://ann:secret@db/shop',
    entities: [Counter],
  }).initialize()
  return {
    async run() {
      const counters = (await ready).getRepository(Counter)
      const counter = await counters.findOneBy({ id: 1 })
      return (await counters.save({ ...counter, n: counter.n + 1 })).n
    },
  }
}
