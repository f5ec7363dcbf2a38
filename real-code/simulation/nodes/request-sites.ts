/**
 * Finds the line of the user's code behind each request to a server. The stack of the write does not tell: drivers queue
 * requests, and pools pass connections on. So a copy of the node receives an error for each request in turn. The first
 * promise that this settles belongs to the request, and the stack at its creation has the line.
 */
import v8 from 'node:v8'
import { SandboxError } from '../sandbox/errors.js'
import type { Sandbox } from '../sandbox/sandbox.js'
import type { NodeInput } from '../wire.js'
import type { InputStep } from './input-step.js'

type Frames = readonly string[]

/** For each connection on which `step` sends, the user's frames of its unanswered requests, oldest first. */
export function locateRequests(sandbox: Sandbox, step: InputStep, userFrames: () => Frames): Map<string, Frames[]> {
  const instance = sandbox.create()
  const origins = new WeakMap<object, Frames>()
  /** The frames of the promise whose reaction is running, for libraries that continue without the user on the stack. */
  let inherited: Frames = []
  let isProbing = false
  let found: Frames | undefined
  const stop = v8.promiseHooks.createHook({
    init(promise) {
      if (isProbing) return
      const frames = userFrames()
      origins.set(promise, frames.length > 0 ? frames : inherited)
    },
    before(promise) {
      inherited = origins.get(promise) ?? []
    },
    after() {
      inherited = []
    },
    settled(promise) {
      found ??= origins.get(promise)
    },
  })
  const reject = (connection: string): Frames => {
    found = undefined
    sandbox.run(instance, [JSON.stringify({ kind: 'rejection', connection } satisfies NodeInput)])
    return found ?? []
  }
  const sites = new Map<string, Frames[]>()
  try {
    sandbox.run(
      instance,
      step.history().map(({ input }) => input),
    )
    isProbing = true
    for (const { id, unanswered } of step.connections)
      if (step.parts.some(({ message }) => message?.kind === 'segment' && message.connection === id))
        sites.set(
          id,
          Array.from({ length: unanswered }, () => reject(id)),
        )
  } catch (error) {
    // The program may answer an error with something that is refused, such as `process.exit`.
    if (!(error instanceof SandboxError)) throw error
  } finally {
    stop()
  }
  return sites
}
