/** Replaces the language features that depend on the garbage collector or on other threads. */
import { createRefusingStub } from './refusals.js'
import { finishInPool } from './timers.js'

interface WasmApi {
  Module: new (bytes: unknown) => object
  Instance: new (module: object, imports: unknown) => object
}

/** Resolves in a later step, as work on Node's thread pool does. */
const resolveInLaterStep = <T>(compute: () => T): Promise<T> =>
  new Promise((resolve) => finishInPool(resolve as () => void)).then(compute)

function replaceAsyncWasm(wasm: WasmApi): void {
  Object.assign(wasm, {
    compile: (bytes: unknown) => resolveInLaterStep(() => new wasm.Module(bytes)),
    instantiate: (source: object, imports: unknown) =>
      resolveInLaterStep(() => {
        if (source instanceof wasm.Module) return new wasm.Instance(source, imports)
        const module = new wasm.Module(source)
        return { module, instance: new wasm.Instance(module, imports) }
      }),
  })
  refuseMembers(wasm, 'WebAssembly', ['compileStreaming', 'instantiateStreaming', 'promising'])
}

function refuseMembers(owner: object, path: string, names: readonly string[]): void {
  for (const name of names) Reflect.set(owner, name, createRefusingStub(`${path}.${name}`))
}

export function replaceEngineApis(): void {
  // Nothing is ever collected, which the language allows.
  Object.assign(globalThis, {
    WeakRef: class WeakRef {
      readonly #target: object
      constructor(target: object) {
        this.#target = target
      }
      deref(): object {
        return this.#target
      }
      get [Symbol.toStringTag](): string {
        return 'WeakRef'
      }
    },
    FinalizationRegistry: class FinalizationRegistry {
      register(): void {}
      unregister(): boolean {
        return false
      }
      get [Symbol.toStringTag](): string {
        return 'FinalizationRegistry'
      }
    },
  })
  const { WebAssembly: wasm } = globalThis as { WebAssembly?: WasmApi }
  if (wasm !== undefined) replaceAsyncWasm(wasm)
  refuseMembers(Atomics, 'Atomics', ['wait', 'waitAsync'])
}
