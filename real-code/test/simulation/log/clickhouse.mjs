/**
 * The ClickHouse sink of Kafka Connect. ClickHouse drops a block that equals an earlier one, so a task records the range
 * of each block, and rebuilds that block after a failure. Left out: several partitions, and the window of deduplication.
 */
export function clickhouse({ disk }) {
  disk.blocks = []
  return {
    insert(rows) {
      if (!disk.blocks.some((block) => block.join() === rows.join())) disk.blocks.push(rows)
    },
  }
}

export function task({ call }) {
  async function insert(records) {
    if (records.length === 0) return
    const range = { min: records[0].offset, max: records.at(-1).offset }
    const rows = records.map(({ value }) => value)
    await call('keeper', 'set', 'range', { ...range, isConfirmed: false })
    await call('clickhouse', 'insert', rows)
    await call('keeper', 'set', 'range', { ...range, isConfirmed: true })
  }

  async function put(records) {
    const last = await call('keeper', 'get', 'range')
    if (last === undefined) return insert(records)
    if (records.at(-1).offset < last.min) throw new Error('State mismatch')
    const replayed = records.filter(({ offset }) => last.min <= offset && offset <= last.max)
    // A mere part of an unconfirmed block goes to the dead letter queue.
    if (!last.isConfirmed && replayed.length === last.max - last.min + 1) await insert(replayed)
    await insert(records.filter(({ offset }) => offset > last.max))
  }

  async function run() {
    for (;;) {
      const { records } = await call('kafka', 'poll', { group: 'sink', topics: ['events'], autoCommit: 'next-poll' })
      if (records.length > 0) await put(records)
    }
  }
  void run()
}
