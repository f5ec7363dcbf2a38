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

function start({ data, exports, sources }: Counterexample, port: MessagePort | undefined): void {
  addScript({ type: 'application/json', id: 'report', textContent: data })
  addScript({ type: 'text/plain', id: 'exports-gzip', textContent: exports })
  addScript({ type: 'text/plain', id: 'sources-gzip', textContent: sources })
  if (port !== undefined) Object.assign(globalThis, { faultlineStepper: () => remoteStepper(port) })
  Object.assign(globalThis, { faultlineOnStep: (step?: number) => parent.postMessage({ step }, '*') })
  addScript({ textContent: document.getElementById('viewer')!.textContent })
}

if (origin === 'null')
  addEventListener('message', ({ source, data: { counterexample, theme }, ports }) => {
    if (source !== parent) return
    const { dataset } = document.documentElement
    if (theme === undefined) delete dataset.theme
    else dataset.theme = theme
    if (counterexample !== undefined && document.getElementById('report') === null) start(counterexample, ports[0])
  })

// Keys that are pressed in a frame do not reach its page.
addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
  if (key === 'Enter' && (ctrlKey || metaKey)) parent.postMessage('check', '*')
})

// In one column, only the tabs fit below the steps. Choosing one makes room for its panel, and choosing it again takes that back.
let openTab: Element | undefined
addEventListener('click', ({ target }) => {
  if (!(target instanceof Element && target.matches('[role="tab"]'))) return
  openTab = target === openTab ? undefined : target
  document.documentElement.toggleAttribute('data-has-panel', openTab !== undefined)
})
