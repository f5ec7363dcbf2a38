/** `AsyncLocalStorage` and `AsyncResource`. Promises, timers and ticks carry the context. */
import type * as NodeAsyncHooks from 'node:async_hooks'
import { completeClass, lazyMember, runInContext, running } from '../core.js'
import { hostModule } from './bridge.js'

type AnyFunction = (this: unknown, ...args: unknown[]) => unknown

const host = hostModule<typeof NodeAsyncHooks>('async_hooks')

class AsyncResource {
  readonly #context = running.context

  static bind(callback: AnyFunction, _type?: string, self?: unknown): AnyFunction {
    return new AsyncResource().bind(callback, self)
  }

  runInAsyncScope(callback: AnyFunction, self?: unknown, ...args: unknown[]): unknown {
    return runInContext(this.#context, () => callback.apply(self, args))
  }

  bind(callback: AnyFunction, self?: unknown): AnyFunction {
    const resource = this
    return function (...args) {
      return resource.runInAsyncScope(callback, self ?? this, ...args)
    }
  }

  emitDestroy(): this {
    return this
  }
}

completeClass(AsyncResource, host.AsyncResource, 'async_hooks.AsyncResource', 'async_hooks')

function loadStorage(): unknown {
  // Node's code ignores contexts until this is read.
  void require('node:internal/async_context_frame').enabled
  return require('node:internal/async_local_storage/async_context_frame')
}

// Node's source of the storage imports this module.
export const asyncHooksModule = Object.defineProperty(
  { AsyncResource },
  'AsyncLocalStorage',
  lazyMember('AsyncLocalStorage', 'async_hooks.AsyncLocalStorage', true, loadStorage),
)
