/** The operations and calls that a node has not answered. */
import type { WireResult } from '../../wire.js'
import { decodeValue, type Encoded } from '../environment/codec.js'
import { type HttpRequestLine, type HttpResponseData, isHttpRequestData } from '../environment/http-message.js'
import { callMethod, encodeOrRefuse } from '../environment/node-support.js'
import type { DefectDetector } from './defects.js'
import type { HttpListeners } from './http-listeners.js'
import { ServedExchange } from './served-exchange.js'
import { describeProgramError } from './thrown.js'

/** An object whose method `fetch` got a request, or the pattern of a route. */
type Router = object | string | undefined

interface ServingNode {
  readonly self: string
  readonly http: HttpListeners
  readonly defects: DefectDetector
  methods(): object
  whenStarted(action: () => void): void
  reportReply(request: HttpRequestLine, status: number | undefined, text: string, router: Router): void
}

interface IncomingCall {
  /** A number for an operation of the workload. */
  readonly id: string | number
  readonly method: string
  readonly args: readonly Encoded[]
}

export class IncomingCalls {
  pendingCount = 0
  private readonly exchanges = new Map<IncomingCall['id'], ServedExchange>()

  constructor(private readonly node: ServingNode) {}

  /** Does nothing if the call has been answered. */
  disconnect(id: string): void {
    this.exchanges.get(id)?.onDisconnect?.()
  }

  /** `answer` gets one final result. Before it, the HTTP request of another node may get provisional ones. */
  serve(
    { id, method, args }: IncomingCall,
    encodeError: typeof encodeOrRefuse,
    answer: (result: WireResult) => void,
  ): void {
    const { node } = this
    const request = method === 'fetch' ? args.slice(0, 1).map(decodeValue).find(isHttpRequestData) : undefined
    const answerWith = (value: unknown) => answer({ value: encodeOrRefuse(value, `${method}.result`) })
    const exchange = new ServedExchange(node.self, typeof id === 'string' ? answerWith : undefined)
    const release = () => {
      this.pendingCount--
      this.exchanges.delete(id)
      return exchange.end()
    }
    const succeed = (value: unknown, router: Router) => {
      release()
      node.defects.inspectReturned(value, method)
      if (request !== undefined) {
        const { status, body } = value as HttpResponseData
        node.reportReply(request, status, typeof body === 'string' ? body : '', router)
      }
      answerWith(value)
    }
    const fail = (error: unknown) => {
      const truncated = release()
      node.defects.inspectThrown(error, method)
      if (request !== undefined) node.reportReply(request, undefined, describeProgramError(error), node.methods())
      if (truncated !== undefined) answerWith(truncated)
      else answer({ error: encodeError(error, `${method}.error`) })
    }
    this.pendingCount++
    if (request !== undefined) this.exchanges.set(id, exchange)
    node.whenStarted(() => {
      if (request !== undefined && node.http.hasServer && !('fetch' in node.methods()))
        return node.http.serve(request, exchange, succeed, fail)
      new Promise((resolve) => resolve(callMethod(node.methods(), method, args.map(decodeValue), exchange))).then(
        (value) => succeed(value, node.methods()),
        fail,
      )
    })
  }
}
