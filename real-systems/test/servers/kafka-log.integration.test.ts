/** Whatever the clients of a real Kafka observe is possible on `partitionedLog`, or is excluded by what it assumes. */
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { partitionedLog } from '../../../real-code/simulation/index.js'
import { serviceGuarantees } from '../../../real-code/simulation/services/service.js'
import { createTestServers } from './advice.js'
import { javaCommand, KafkaServer } from './kafka.js'
import { findImpossibleObservation } from './log-acceptor.js'
import { allocatePort, LOOPBACK, runProgram } from './process.js'

const BROKER_CONFIG = `auto.create.topics.enable=false
offsets.topic.replication.factor=1
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
group.initial.rebalance.delay.ms=0
group.consumer.min.heartbeat.interval.ms=500
group.consumer.heartbeat.interval.ms=500`

/** The protocols of a rebalance. */
const ALL = ['eager', 'cooperative', 'kip848']
const ONE = ['eager']
const FENCING = 'of an evicted consumer'

/** `shows` proves that the script has reached its subject. `excludedBy` is part of an assumption of the log. */
const SCRIPTS: [script: string, protocols: string[], shows: RegExp, excludedBy?: string][] = [
  ['alone', ['eager', 'cooperative'], /commit 0@1 refused; a poll -0.* 0@0/],
  ['alone', ['kip848'], /commit 0@1 accepted/, FENCING],
  ['zombie', ALL, /a commit 0@1 refused.*a commit (\d)@1 accepted.* \1@1/],
  ['kept', ONE, /a poll -0 -1/],
  ['kept', ['cooperative', 'kip848'], /a poll -\d;/],
  ['revoke', ALL, /accepted; a poll -/],
  ['unaware', ONE, /a evicted.*a poll 0@1; a commit 0@2 refused/],
  ['gone', ALL, /a end.*b poll.* \+/],
  ['autoCommit', ['eager', 'cooperative'], /b poll \+0(; b poll)? 0@1/],
  // On a busy machine, this client sometimes commits the batch that the same poll returns.
  ['autoCommit', ['kip848'], /b poll \+0(; b poll)? 0@[12]/],
  ['commitOnClose', ONE, /b poll \+0(; b poll)? 0@2/, 'commits on close'],
  ['latest', ALL, /a poll 0@2.*a poll 0@4/],
  ['pastTheEnd', ONE, /0@99 accepted.* 0@0/],
  ['seek', ONE, /refused.*accepted; a poll 0@1/],
  ['lateTransaction', ALL, /refused/],
  ['refusedTransaction', ONE, /a poll -0.*a commit 0@2 refused/],
  // The member loses nothing, reads on after its refused batch, and gets that again only by a seek.
  [
    'refusedTransaction',
    ['cooperative', 'kip848'],
    /0@1; b sub[^;]*; a commit 0@2 refused; [^;]*; a poll 0@2; a seek.*accepted$/,
  ],
  ['openTransaction', ALL, /b poll 0@1$/],
  ['unfencedTransaction', ONE, /accepted/, FENCING],
  ['aborted', ONE, /0@0/, 'read_committed'],
  ['gaps', ONE, /a poll 0@2/],
  ['retry', ONE, /accepted; producer produce 0@3/],
  ['idempotentRetry', ONE, /accepted; producer produce 0@2/],
  ['noRetry', ONE, /failed; producer produce 0@2/],
  ['lostFetch', ONE, /a poll.* 0@0/],
]

/** What the scripts and the acceptor leave out of every comparison, each with the part of an assumption that states it. */
const SIMPLIFICATIONS = {
  'a poll that returns nothing is not recorded': 'times out only polls with wait: false',
  'the records and the notices of a poll are sorted': 'sorts each batch by partition',
  'a commit inside a revocation counts as one before that poll': 'revocation callbacks',
  'a poll that assigns and then revokes counts as two': 'revocation callbacks',
  '`latest` asks for the position, which the client would otherwise look up later': 'applies reset at the assignment',
  '`openTransaction` dates its commit from the sending of its offsets': 'commits a transaction in one step',
}

const ASSUMED = serviceGuarantees
  .get(partitionedLog({ topic: [[], []] }, { newGroups: true }).definition)!
  .map(({ text }) => text)
  .join()

test('the log states every exception that its comparison with Kafka makes', () => {
  const clauses = [...Object.values(SIMPLIFICATIONS), ...SCRIPTS.flatMap(([, , , excludedBy]) => excludedBy ?? [])]
  expect(clauses.filter((clause) => !ASSUMED.includes(clause))).toEqual([])
})

/** Breaks a connection in place of the first reply to, or fetch of, each marked value. Returns the marks that it has met. */
async function startProxy(port: number, brokerPort: number): Promise<ReadonlySet<string>> {
  const marks = new Set<string>()
  const hasNewMark = (bytes: Buffer, pattern: RegExp): boolean => {
    const mark = pattern.exec(bytes.toString('latin1'))?.[0]
    if (mark === undefined || marks.has(mark)) return false
    marks.add(mark)
    return true
  }
  const proxy = createServer({ noDelay: true }, (client) => {
    const broker = connect({ port: brokerPort, host: LOOPBACK, noDelay: true })
    const close = () => [client, broker].map((socket) => socket.destroy())
    let losesReply = false
    for (const socket of [client, broker]) socket.on('error', close).on('close', close)
    client.on('data', (bytes: Buffer) => {
      losesReply ||= hasNewMark(bytes, /<lose reply .*?>/)
      broker.write(bytes)
    })
    broker.on('data', (bytes: Buffer) =>
      losesReply || hasNewMark(bytes, /<lose fetch .*?>/) ? close() : client.write(bytes),
    )
  })
  onTestFinished(() => void proxy.close())
  await once(proxy.listen(port, LOOPBACK), 'listening')
  return marks
}

test('the log can do what Kafka does', { tags: ['long'], timeout: 900_000 }, async () => {
  const port = await allocatePort()
  const address = `${LOOPBACK}:${port}`
  const config = `${BROKER_CONFIG}\nadvertised.listeners=PLAINTEXT://${address}`
  const [broker] = await KafkaServer.launchCluster(createTestServers(), 1, config)
  const marks = await startProxy(port, broker!.port)
  const cases = SCRIPTS.flatMap(([script, protocols, shows, excludedBy]) =>
    protocols.map((protocol) => ({ name: `${script}.${protocol}`, shows, excludedBy })),
  )
  const [java, ...args] = javaCommand(join(import.meta.dirname, 'KafkaScripts.java'))
  const transcripts = (await runProgram(java, [...args, address, ...cases.map(({ name }) => name)])).split('\n')
  expect(transcripts).toHaveLength(cases.length)

  for (const [i, { name, shows, excludedBy }] of cases.entries()) {
    const transcript = transcripts[i]!
    const impossible = findImpossibleObservation(transcript)
    expect.soft(transcript, name).toMatch(shows)
    expect.soft(impossible !== undefined, `${name}: ${impossible} in ${transcript}`).toBe(excludedBy !== undefined)
  }
  expect(marks.size).toBe(4)
})
