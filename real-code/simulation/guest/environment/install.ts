/** Installs the deterministic globals in the context, and implements the guest's side of a step. */

import type * as NodeUtil from 'node:util'
import { installAwaitingBuiltIns } from './awaiting-built-ins.js'
import { CAUGHT_GLOBAL, type Guest, type Host, IMPORT_META_GLOBAL, type NodeInstance } from './boundary.js'
import { type BuiltInChange, redoBuiltInChanges, snapshotBuiltIns, undoBuiltInChanges } from './built-ins.js'
import { beginCallerLog } from './caller-log.js'
import { installDate } from './date.js'
import { replaceEngineApis } from './engine-apis.js'
import { installErrorClasses } from './engine-errors.js'
import { installNodeGlobals } from './globals.js'
import { importMetaOf } from './import-meta.js'
import { clearLastMatch, guardLegacyRegExp } from './legacy-regexp.js'
import { installLocale } from './locale.js'
import type { SteppedNode } from './port.js'
import { installPromiseTracking, PROMISE_HOOKS, takeUnhandledRejections } from './promises.js'
import { randomFraction } from './random.js'
import { createRefusingStub, refuseUse } from './refusals.js'
import { type ModuleScope, running } from './running.js'
import { installStackTraces } from './stack.js'
import { enqueueMicrotask, runLateTask, runTask, runTicks } from './tasks.js'
import { installTemporalNow } from './temporal.js'
import { TIMER_FUNCTIONS, Timeout } from './timers.js'

interface Instance extends NodeInstance {
  readonly node: SteppedNode
  readonly scope: ModuleScope
}

function installGlobals(): void {
  installStackTraces()
  installErrorClasses()
  installPromiseTracking()
  installAwaitingBuiltIns()
  installDate()
  installTemporalNow()
  installLocale()
  replaceEngineApis()
  guardLegacyRegExp(running.host.usesLegacyRegExp)
  installNodeGlobals()
  Math.random = randomFraction
  for (const level of ['debug', 'dir', 'dirxml', 'error', 'group', 'info', 'log', 'table', 'trace', 'warn'] as const)
    console[level] = (...values) => {
      for (const value of values) running.node.reportLogged(value, level === 'error')
      running.node.keepLog(() => (running.host.builtin('util') as typeof NodeUtil).format(...values))
    }
  Object.defineProperty(console, 'Console', { value: createRefusingStub('console.Console'), writable: true })
  console.assert = (holds?: unknown, ...values: unknown[]) => {
    if (!holds) console.warn(...values)
  }
  Object.defineProperty(globalThis, CAUGHT_GLOBAL, {
    value: (error: unknown) => running.node.reportCaught(error, 'clause'),
  })
  Object.defineProperty(globalThis, IMPORT_META_GLOBAL, { value: importMetaOf })
  Object.assign(globalThis, TIMER_FUNCTIONS, { global: globalThis, queueMicrotask: enqueueMicrotask })
  snapshotBuiltIns({ 'a timer': Object.create(Timeout.prototype) })
}

export function installEnvironment(host: Host, createNode: () => SteppedNode): Guest {
  running.host = host
  installGlobals()
  const timeZone: string | undefined = JSON.parse(host.variables).TZ
  const createScope = (): ModuleScope => ({ program: undefined, modules: new Map(), timeZone, changes: [] })
  const sharedScope = host.sharedModules ? createScope() : undefined
  const started = new WeakSet<SteppedNode>()
  let node: SteppedNode
  return {
    promiseHooks: PROMISE_HOOKS,
    create: (): Instance => ({ isNodeInstance: true, node: createNode(), scope: sharedScope ?? createScope() }),
    refuse: refuseUse,
    enter(instance) {
      node = (instance as Instance).node
      running.node = node
      running.scope = (instance as Instance).scope
      redoBuiltInChanges(running.scope.changes)
    },
    begin(input) {
      running.context = undefined
      beginCallerLog(sharedScope === undefined && !started.has(node) ? input : undefined)
      started.add(node)
      clearLastMatch()
      runTask(() => node.begin(input))
      runTicks()
    },
    resume() {
      if (runTicks()) return true
      for (const reason of takeUnhandledRejections()) node.reportUncaught(reason)
      return runLateTask()
    },
    end: () => node.end(),
    leave() {
      // Shared modules share their globals too.
      if (sharedScope !== undefined) return undefined
      const changes: BuiltInChange[] = []
      running.scope.changes = changes
      return undoBuiltInChanges(changes)
    },
  }
}
