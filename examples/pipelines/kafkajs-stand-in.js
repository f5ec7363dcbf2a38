/**
 * A stand-in for kafkajs 2, for the option `alias`. It uses the log `kafka`, whose values are `{ key, value }` as text.
 * It can find bugs in a consumer, but a pass proves nothing about the real client. Whatever it does not model is refused.
 */
const RETRIES = 5
/** kafkajs stops for good after one of these. */
const FATAL_ERRORS = ['RangeError', 'ReferenceError', 'SyntaxError', 'TypeError']

export const logLevel = { NOTHING: 0, ERROR: 1, WARN: 2, INFO: 4, DEBUG: 5 }

let call

export function attach(callOfRole) {
  call = callOfRole
}

function refuse(what) {
  const error = new Error(`The stand-in for kafkajs does not model ${what}`)
  // This violates `no error is uncaught`, even if the program catches the error.
  void Promise.reject(error)
  throw error
}

function refuseOptions(options = {}, known = []) {
  for (const name of Object.keys(options)) if (!known.includes(name)) refuse(`the option ${name}`)
}

/** `await` and `JSON.stringify` look for these on any object. */
const isProbe = (key) => typeof key === 'symbol' || key === 'then' || key === 'toJSON'
const only = (api) => new Proxy(api, { get: (_, key) => (key in api || isProbe(key) ? api[key] : refuse(key)) })
const bytesOf = (text) => (typeof text === 'string' ? Buffer.from(text) : null)
const doNothing = async () => {}

const nameOf = ({ topic, partition }) => `${topic}/${partition}`

/** A consumer sends a request again after a broken connection. */
const request = (method, fields) =>
  call('kafka', method, fields).catch((error) => (error.code ? request(method, fields) : Promise.reject(error)))

function createProducer(options) {
  refuseOptions(options)
  return only({
    connect: doNothing,
    disconnect: doNothing,
    async send({ topic, messages, ...others }) {
      refuseOptions(others)
      for (const { key = null, value, partition, ...fields } of messages) {
        refuseOptions(fields)
        if (key !== null && partition === undefined) refuse('the partitioning by key')
        // One failed call stands for all of kafkajs's attempts. The fault `duplication` is a retry that succeeds.
        await call('kafka', 'produce', { topic, partition, value: { key: key?.toString(), value: value?.toString() } })
      }
    },
  })
}

function createConsumer({ groupId: group, ...options }) {
  refuseOptions(options)
  const topics = []
  let reset
  let failureCount = 0
  let isPolling = false
  /** Set by a refused commit, after which kafkajs joins the group again. */
  let isRejoining = false
  /** By partition: its committed offset, as far as this consumer knows. */
  const committed = new Map()

  async function commit(offsets) {
    const isAccepted = await request('commit', { group, offsets })
    for (const each of isAccepted ? offsets : []) if (committed.has(nameOf(each))) committed.set(nameOf(each), each)
    isRejoining ||= !isAccepted
    return isAccepted
  }

  /** After a rejoin, even the partitions that a member keeps start at their committed offsets. */
  async function rewind() {
    // A poll that is under way may have lost the partition.
    for (const position of [...committed.values()]) await request('seek', { group, ...position }).catch(doNothing)
  }

  /** Returns the position after the last record that was handled. The next poll repeats one that failed. */
  async function handleBatch(records, eachMessage) {
    let handled
    for (const { topic, partition, offset, value } of records) {
      const message = only({ offset: String(offset), key: bytesOf(value.key), value: bytesOf(value.value) })
      try {
        await eachMessage(only({ topic, partition, message }))
      } catch (error) {
        if (isRejoining) break
        if (FATAL_ERRORS.includes(error.name) || error.retriable === false || ++failureCount > RETRIES)
          refuse(`the crash of the consumer after ${error}`)
        await request('seek', { group, topic, partition, offset })
        break
      }
      handled = { topic, partition, offset: offset + 1 }
    }
    return handled
  }

  async function consume(eachMessage, autoCommit) {
    for (;;) {
      isPolling = true
      const { lost, records } = await request('poll', { group, topics, reset })
      isPolling = false
      for (const each of lost) committed.delete(nameOf(each))
      for (const { value, ...position } of records)
        if (!committed.has(nameOf(position))) committed.set(nameOf(position), position)
      // The log has no call to rejoin. A commit without offsets tells whether it has taken this consumer back.
      if (isRejoining) isRejoining = lost.length === 0 && !(await commit([]))
      for (const name of new Set(records.map(nameOf))) {
        if (isRejoining) break
        const batch = records.filter((record) => nameOf(record) === name)
        const handled = await handleBatch(batch, eachMessage)
        if (autoCommit && handled && !isRejoining) await commit([handled])
      }
      if (isRejoining) await rewind()
    }
  }

  return only({
    connect: doNothing,
    async subscribe({ topic, topics: several = [topic], fromBeginning, ...others }) {
      refuseOptions(others)
      const start = fromBeginning ? 'earliest' : 'latest'
      if ((reset ?? start) !== start) refuse('topics that differ in fromBeginning')
      reset = start
      topics.push(...several)
    },
    async run({ eachMessage, autoCommit = true, ...others }) {
      refuseOptions(others)
      void consume(eachMessage, autoCommit)
    },
    async commitOffsets(given) {
      const offsets = given.map((each) => ({ ...each, offset: Number(each.offset) }))
      if (await commit(offsets)) return
      if (isPolling) await rewind()
      throw new Error('The coordinator is not aware of this member')
    },
  })
}

export class Kafka {
  producer = createProducer
  consumer = createConsumer
  admin = () => refuse('admin')
  logger = () => refuse('logger')

  constructor(options) {
    refuseOptions(options, ['clientId', 'brokers', 'ssl', 'sasl', 'logLevel'])
  }
}
