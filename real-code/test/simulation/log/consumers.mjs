/** Small consumers, each of which is right or wrong because of one behaviour of Kafka. */
const group = 'group'
const valuesOf = (records) => records.map(({ value }) => value)

export function sink({ disk }) {
  disk.rows = []
  return {
    append: (rows) => void disk.rows.push(...rows),
    upsert(rows) {
      disk.rows = [...new Set([...disk.rows, ...rows])].sort()
    },
  }
}

export function task({ call: callOnce, config }) {
  const call = (...args) => callOnce(...args).catch(() => call(...args))
  const upsert = (records) => call('sink', 'upsert', valuesOf(records))
  const commit = ({ topic, partition, offset }, produce) =>
    call('kafka', 'commit', { group, offsets: [{ topic, partition, offset: offset + 1 }], produce })
  const writeAndCommit = (method) => async (records) => {
    await call('sink', method, valuesOf(records))
    await commit(records.at(-1))
  }

  const transact = (record) => commit(record, [{ topic: 'output', value: record.value }])
  const rewind = ({ topic, partition, offset }) => call('kafka', 'seek', { group, topic, partition, offset })
  /** Returns whether the transaction was accepted. */
  const transactOrRewind = async (record) => (await transact(record)) || void (await rewind(record))

  let wasRefused = false
  let buffer = []
  const handlers = {
    append: writeAndCommit('append'),
    upsert: writeAndCommit('upsert'),
    upsertOnly: upsert,
    keyByOffset: (records) => upsert([...new Map(records.map((record) => [record.offset, record])).values()]),
    transact: ([record]) => transactOrRewind(record),
    ignoreRefusal: ([record]) => transact(record),
    retryRefusal: async ([record]) => (await transact(record)) || transact(record),
    async rewindOnce([record]) {
      wasRefused = !(await (wasRefused ? transact(record) : transactOrRewind(record)))
    },
    async rewindToLastRefusal(records) {
      let refused
      for (const record of records) refused = (await transact(record)) ? undefined : (refused ?? record)
      if (refused !== undefined) await rewind(refused)
    },
    async upsertPairs(records) {
      if (buffer.push(...records) === 2) await upsert(buffer.splice(0))
    },
    transactOnTimeout: (records) => buffer.push(...records),
    async expectRejoin([record]) {
      if (wasRefused) throw new Error('a zombie got records')
      await upsert([record])
      wasRefused = !(await commit(record))
    },
  }

  async function run() {
    for (;;) {
      const wait = config.handler !== 'transactOnTimeout' || buffer.length === 0
      const { lost, records } = await call('kafka', 'poll', { group, topics: ['input'], wait, ...config.poll })
      if (lost.length > 0) [wasRefused, buffer] = [false, []]
      if (records.length > 0) await handlers[config.handler](records)
      else if (!wait) for (const record of buffer.splice(0)) if (!(await transactOrRewind(record))) break
    }
  }
  void run()
}
