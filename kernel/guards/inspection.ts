/** Makes `console.log` show the contents of a model's values. Node would list their internals. */
import { callUnguarded } from '../user-code/scope.js'

type Inspect = (value: unknown, options: object) => string

/**
 * `contentsOf` returns a plain or native value with the same contents, and the name to print before it, if any. The guards
 * are off meanwhile, because Node probes and enumerates what it prints.
 */
export function defineInspection<Value>(
  prototype: object,
  contentsOf: (value: Value) => readonly [name: string, contents: unknown],
): void {
  Object.defineProperty(prototype, Symbol.for('nodejs.util.inspect.custom'), {
    configurable: true,
    writable: true,
    value(this: Value, _depth: number, options: object, inspect: Inspect): string {
      return callUnguarded(() => {
        const [name, contents] = contentsOf(this)
        // Node's default depth would hide most of a state.
        return `${name} ${inspect(contents, { ...options, depth: null })}`.trim()
      })
    },
  })
}
