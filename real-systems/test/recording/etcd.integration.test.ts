/** `record` against a real etcd. */
import { expect, test } from 'vitest'
import { EtcdProcess } from '../../servers/etcd-cluster.js'
import { createTestServers } from '../servers/advice.js'
import { allocatePort, LOOPBACK, serverOptions } from '../servers/process.js'
import { expectLostRepliesIndeterminate, expectWorkloadsPass, PATIENT } from './databases.js'
import { recordTrial } from './run.js'

const urlAt = (port: number, credentials = '') => `etcd://${credentials}${LOOPBACK}:${port}`

test('every workload passes, a lost reply is indeterminate, no key is left, and logins work', async () => {
  const [port, peerPort] = [await allocatePort(), await allocatePort()]
  const [options, peer] = [serverOptions(port), `http://${LOOPBACK}:${peerPort}`]
  const flags = {
    'initial-advertise-peer-urls': peer,
    'initial-cluster': `${options.name}=${peer}`,
    'bcrypt-cost': '4',
  }
  await createTestServers()
    .add(new EtcdProcess(options, peerPort, flags))
    .start()
  const post = async (path: string, body: object) =>
    (await fetch(`http://${LOOPBACK}:${port}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) })).json()

  await expectWorkloadsPass(urlAt(port))
  await expectLostRepliesIndeterminate(port, urlAt, /"compare"/)
  expect(await post('kv/range', { key: btoa('\0'), range_end: btoa('\0') })).toEqual({ header: expect.any(Object) })

  await post('auth/user/add', { name: 'root', password: 'hunter2' })
  await post('auth/user/grant', { user: 'root', role: 'root' })
  await post('auth/enable', {})
  await expect(recordTrial(urlAt(port))).rejects.toThrow(/refused the login/)
  await expect(recordTrial(urlAt(port, 'root:hunter3@'))).rejects.toThrow(/refused the login/)
  expect((await recordTrial(urlAt(port, 'root:hunter2@'), { ...PATIENT, isolation: 'serializable' })).verdict).toBe(
    'valid',
  )
})
