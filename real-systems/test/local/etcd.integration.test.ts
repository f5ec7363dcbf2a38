/** A local etcd cluster: its partitions, and the stale read that the model predicts for it. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { type LocalCluster, startCluster } from '../../servers/cluster.js'
import { type EtcdProcess, LOCAL_ETCD } from '../../servers/etcd-cluster.js'
import { LOOPBACK, pollUntil } from '../servers/process.js'
import { predict, ScriptedHistory } from './scripted.js'

let cluster: LocalCluster<EtcdProcess>
beforeAll(async () => {
  cluster = await startCluster(LOCAL_ETCD)
})
afterAll(() => cluster?.stop())

/** Repeats a request until it succeeds, because an election may be under way. Repeating a put is harmless here. */
async function post({ port }: EtcdProcess, path: string, body: object): Promise<{ kvs: { value: string }[] }> {
  let answer: unknown
  await pollUntil(`an answer to ${path}`, async () => {
    const request = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(2_000) }
    answer = await fetch(`http://${LOOPBACK}:${port}/v3/kv/${path}`, request).then(
      (response) => (response.ok ? response.json() : undefined),
      () => undefined,
    )
    return answer !== undefined
  })
  return answer as never
}

/** Writes 1, cuts the leader off, and writes 2 at another member. */
async function deposeLeader(key: string) {
  // The condition keeps a delayed repetition from overwriting a later value.
  const write = (member: EtcdProcess, value: number) =>
    post(member, 'txn', {
      compare: [{ key: btoa(key), target: 'VERSION', result: 'EQUAL', version: value - 1 }],
      success: [{ request_put: { key: btoa(key), value: btoa(`${value}`) } }],
    })
  let leader: EtcdProcess | undefined
  await pollUntil('a leader', async () => {
    leader = await cluster.findLeader()
    return leader !== undefined
  })
  const isolated = leader!
  const read = async (serializable: boolean) =>
    Number(atob((await post(isolated, 'range', { key: btoa(key), serializable })).kvs[0]!.value))
  const history = new ScriptedHistory()
  await history.write(0, 1, () => write(isolated, 1))
  expect(await history.read(1, () => read(false))).toBe(1)
  await cluster.network.isolate(isolated.name)
  onTestFinished(() => cluster.network.heal())
  // Neither side hears the other: the majority elects a new leader, and the old one learns of none.
  await pollUntil('an election', async () => ![undefined, isolated].includes(await cluster.findLeader()))
  await history.write(0, 2, () => write(cluster.servers.find((member) => member !== isolated)!, 2))
  await pollUntil('the old leader to step down', async () => (await isolated.status()).leader === undefined)
  return { history, read }
}

test('a serializable read at an isolated member is stale, as in the model', async () => {
  expect(await predict('etcd', 'serializable', 'linearizable')).toBe('invalid')
  const { history, read } = await deposeLeader('stale')
  expect(await history.read(1, () => read(true))).toBe(1)
  expect((await history.judge('linearizable')).verdict).toBe('invalid')
  expect((await history.judge('sequential')).verdict).toBe('valid')
})

test('a linearizable read waits for the partition to heal, as in the model', async () => {
  expect(await predict('etcd', 'linearizable', 'linearizable')).toBe('valid')
  const { history, read } = await deposeLeader('current')
  const answer = history.read(1, () => read(false))
  // Unrecorded reads show that the member is still behind while the recorded one is waiting.
  for (let i = 0; i < 20; i++) expect(await read(true)).toBe(1)
  await cluster.network.heal()
  expect(await answer).toBe(2)
  expect((await history.judge('linearizable')).verdict).toBe('valid')
})
