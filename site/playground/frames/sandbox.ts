/**
 * The frame that owns the worker. It has an opaque origin and a policy that forbids all connections, and the worker inherits
 * both. It runs no model itself, because a frame could navigate to another address.
 */
import type { WorkerScripts } from '../messages.js'

const urlOf = (script: string): string => URL.createObjectURL(new Blob([script], { type: 'text/javascript' }))

function startWorker({ immutable, runner }: WorkerScripts, port: MessagePort): void {
  // Immutable is a script of its own, because the guards tell its stack frames from the model's by their file.
  const urls = JSON.stringify({ immutable: urlOf(immutable), runner: urlOf(runner) })
  const worker = new Worker(
    urlOf(`{ const urls = ${urls}
      importScripts(urls.immutable)
      const onPort = ({ ports }) => import(urls.runner).then(({ start }) => start(ports[0], urls), reportError)
      addEventListener('message', onPort, { once: true }) }`),
  )
  worker.addEventListener('error', ({ message }) => parent.postMessage({ error: message ?? 'no worker' }, '*'))
  worker.postMessage(null, [port])
}

// Without the sandbox attribute, another site could embed this file and run code in our origin.
if (origin === 'null')
  addEventListener('message', ({ source, data, ports: [port] }) => {
    if (source !== parent) return
    if (port !== undefined) startWorker(data, port)
    else parent.postMessage('alive', '*')
  })
