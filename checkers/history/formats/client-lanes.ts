/** Assigns processes to the timed operations of clients. A process runs one operation at a time; a client may not. */
import { ABSENT, type EventTable } from '../table.js'

/** Clients and processes are codes of the table. */
export class ClientLanes {
  /** Number of the first additional process. */
  readonly firstExtra: number
  /** The client of each additional process, or `ABSENT` if it has none. */
  readonly extras: number[] = []
  readonly #clients = new Map<number, { readonly idle: number[]; open: number; latest: number }>()
  readonly #running = new Map<number, number>()

  constructor(
    readonly table: EventTable,
    clients: Iterable<number>,
    readonly allowsOverlap: boolean,
  ) {
    let firstExtra = 0
    for (const client of new Set(clients)) {
      this.#clients.set(client, { idle: [client], open: 0, latest: client })
      const name = table.valueOf(client)
      const number = typeof name === 'object' ? 0 : Number(name)
      if (Number.isSafeInteger(number)) firstExtra = Math.max(firstExtra, number + 1)
    }
    this.firstExtra = Math.max(firstExtra, this.#clients.size)
  }

  /** @param completes false for an operation with an unknown outcome, which keeps its process forever */
  begin(client: number, operation: number, completes: boolean): number {
    const lanes = this.#clients.get(client)!
    // A forbidden overlap keeps the busy process, so that pairing reports it with its line.
    if (lanes.open === 0 || this.allowsOverlap) lanes.latest = lanes.idle.pop() ?? this.#addProcess(client)
    if (completes) lanes.open += 1
    this.#running.set(operation, lanes.latest)
    return lanes.latest
  }

  end(client: number, operation: number, completes: boolean): number {
    const [lanes, process] = [this.#clients.get(client)!, this.#running.get(operation)!]
    this.#running.delete(operation)
    if (completes) {
      lanes.open -= 1
      lanes.idle.push(process)
    }
    return process
  }

  /** Returns a new process for an operation that names no client, in a file whose other operations do. */
  addUnnamed(): number {
    return this.#addProcess(ABSENT)
  }

  #addProcess(client: number): number {
    return this.table.processCode(this.firstExtra + this.extras.push(client) - 1)
  }
}
