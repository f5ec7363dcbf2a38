/** Turns the export `connect` of a `distributedLock` into a role, which shows what its process believes about the lock. */
import type { LockClient, LockConfig, LockContext, LockShow } from '../../lock/types.js'
import { refuseUse } from '../environment/refusals.js'
import { running } from '../environment/running.js'
import { describeProgramError } from './thrown.js'

interface RoleArguments {
  readonly self: string
  readonly nodes: Readonly<Record<string, LockContext['hosts']>>
  readonly config: LockConfig
  readonly show: LockShow
}

export async function createLockClient(
  connect: (context: LockContext) => LockClient | Promise<LockClient>,
  { self, nodes, config, show }: RoleArguments,
): Promise<object> {
  const lost = (): void => {
    if (show.status === 'holds') show.status = 'lost'
  }
  const client = await connect({ self, hosts: nodes.server!, lost })
  if (typeof client?.acquire !== 'function' || typeof client.release !== 'function')
    refuseUse('expected connect to return an object with the functions acquire and release')
  async function attempt(call: () => unknown): Promise<unknown> {
    try {
      return await call()
    } catch (error) {
      show.error = describeProgramError(error)
      return false
    }
  }
  let handle: unknown
  async function acquire(): Promise<boolean> {
    delete show.token
    delete show.error
    show.status = 'acquiring'
    show.askedAtMs = running.node.uptime()
    handle = await attempt(() => client.acquire())
    if (handle && client.token) {
      show.token = String(client.token(handle))
      if (!/^-?\d+$/.test(show.token)) refuseUse(`expected token to return a whole number, got ${show.token}`)
    }
    show.status = handle ? 'holds' : 'refused'
    return Boolean(handle)
  }
  async function release(): Promise<void> {
    if (!handle) return
    show.status = 'releasing'
    show.status = (await attempt(() => client.release(handle))) === false ? 'not released' : 'released'
  }
  if (nodes.app!.slice(-(config.contenders ?? 1)).includes(self))
    for (const atMs of config.contendsAtMs ?? [])
      setTimeout(() => (show.status ?? 'refused') === 'refused' && acquire(), atMs)
  else if (config.startsHeld) await acquire()
  return { acquire, release, ...(client.token && { token: client.token }) }
}
