/** Starts the viewer of counterexamples in a sandboxed frame, with the data and the stepper that the page sends. */
import type { Counterexample, StepperCall, StepperReply } from '../messages.js'

const STEPPER_METHODS = ['offer', 'tell', 'outcomes', 'run', 'compare', 'trace']

function remoteStepper(port: MessagePort): object {
  const waiting = new Map<number, (reply: StepperReply) => void>()
  let calls = 0
  port.onmessage = ({ data }: MessageEvent<StepperReply>) => {
    waiting.get(data.id)?.(data)
    waiting.delete(data.id)
  }
  const caller =
    (method: string) =>
    (...args: readonly unknown[]) =>
      new Promise((resolve, reject) => {
        const call: StepperCall = { id: calls++, method, args }
        waiting.set(call.id, (reply) => ('error' in reply ? reject(new Error(reply.error)) : resolve(reply.answer)))
        port.postMessage(call)
      })
  return Object.fromEntries(STEPPER_METHODS.map((method) => [method, caller(method)]))
}

function addScript(fields: Partial<HTMLScriptElement>): void {
  document.body.append(Object.assign(document.createElement('script'), fields))
}

function start({ data, exports }: Counterexample, theme: string | undefined, port: MessagePort | undefined): void {
  addScript({ type: 'application/json', id: 'report', textContent: data })
  addScript({ type: 'text/plain', id: 'exports-gzip', textContent: exports })
  if (port !== undefined) Object.assign(globalThis, { faultlineStepper: () => remoteStepper(port) })
  Object.assign(globalThis, { faultlineOnStep: (step?: number) => parent.postMessage({ step }, '*') })
  if (theme !== undefined) document.documentElement.dataset.theme = theme
  addScript({ textContent: document.getElementById('viewer')!.textContent })
}

if (origin === 'null')
  addEventListener('message', ({ source, data, ports }) => {
    if (source === parent && document.getElementById('report') === null)
      start(data.counterexample, data.theme, ports[0])
  })
