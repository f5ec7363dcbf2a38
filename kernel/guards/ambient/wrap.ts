/** What the hooks of ambient inputs share: how a built-in function is wrapped, and how its call is refused. */
import { type Callee, captureStack, findUserFrame } from '../../user-code/location.js'
import { inspectUnguarded } from '../../user-code/scope.js'

export function refuseAmbient(problem: string, hook: Callee): void {
  inspectUnguarded((scope) => {
    const holder = captureStack(hook)
    // Logging is allowed, and test runners timestamp and buffer it.
    if (/node:internal\/console|\bat console\./.test(holder.stack ?? '')) return
    scope.refuse(`it is impure: ${problem}`, findUserFrame(holder))
  })
}

/** Returns the arguments to use in place of the given ones. `hook` is the function that user code called. */
export type ArgumentHook = (args: unknown[], hook: Callee) => unknown[]

/** Wraps a method or a class in a proxy, which keeps its properties. Does nothing if the host lacks it. */
export function hookArguments(owner: object | undefined, name: string, prepare: ArgumentHook): void {
  const original: unknown = owner && Reflect.get(owner, name)
  if (typeof original !== 'function') return
  const apply = (target: Callee, self: unknown, args: unknown[]): unknown =>
    Reflect.apply(target, self, prepare(args, apply))
  const construct = (target: Callee, args: unknown[], newTarget: object): object =>
    Reflect.construct(target, prepare(args, construct), newTarget as Callee)
  Reflect.set(owner!, name, new Proxy(original as Callee, { apply, construct }))
}
