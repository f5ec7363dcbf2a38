/** Detects CPU use by other processes, under which no figure is recorded. The load average lags by a minute. */
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'

/** Processors that other processes may keep busy. */
const LOAD_MAX = 0.25
/** A shorter window would mistake a moment of the kernel's housekeeping for load. */
const WINDOW_SECONDS = 3
const TICKS_PER_SECOND = 100

/** Cumulative seconds. */
export interface Usage {
  readonly wall: number
  /** CPU time of everything but this process and its descendants. */
  readonly others: number
}

const sum = (fields: readonly unknown[]): number => fields.reduce<number>((total, field) => total + Number(field), 0)

/** Reads Linux's accounting; see proc(5). Time that the hypervisor gave to other machines counts as load. */
export function readUsage(): Usage {
  const [, user, nice, system, , , , , steal] = readFileSync('/proc/stat', 'utf8').split(/\s+/, 9)
  const processes = readdirSync('/proc').flatMap((name) => {
    try {
      const stat = /^\d+$/.test(name) ? readFileSync(`/proc/${name}/stat`, 'utf8') : ''
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
      // utime, stime, and the same for children that have ended.
      return stat ? { pid: Number(name), parent: Number(fields[1]), ticks: sum(fields.slice(11, 15)) } : []
    } catch {
      return [] // The process has ended.
    }
  })
  const treeTicks = (root: (typeof processes)[number]): number =>
    root.ticks + sum(processes.filter(({ parent }) => parent === root.pid).map(treeTicks))
  const own = treeTicks(processes.find(({ pid }) => pid === process.pid)!)
  return { wall: performance.now() / 1000, others: (sum([user, nice, system, steal]) - own) / TICKS_PER_SECOND }
}

/** Keeps the highest load of any window, because an average would hide a burst that spoils one measurement. */
export class LoadMeter {
  readonly #read: () => Usage
  #windowStart: Usage
  #peak = 0

  /** Observes the machine for a second, since load just before a measurement also disturbs it. */
  constructor(
    read = readUsage,
    wait = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000),
  ) {
    this.#read = read
    this.#windowStart = read()
    wait()
    this.#closeWindow(1)
  }

  /** Call between measurements. */
  sample(): void {
    if (performance.now() / 1000 - this.#windowStart.wall >= WINDOW_SECONDS) this.#closeWindow(WINDOW_SECONDS)
  }

  /** Discards the current window, for a measurement whose processes are orphaned and so count as others. */
  skipWindow(): void {
    this.#windowStart = this.#read()
  }

  /** Returns why the figures since the start must not be recorded, if there is a reason. */
  reasonNotToRecord(): string | undefined {
    this.#closeWindow(WINDOW_SECONDS)
    if (this.#peak <= LOAD_MAX) return undefined
    return `other processes used ${this.#peak.toFixed(2)} processors, and the limit is ${LOAD_MAX}`
  }

  #closeWindow(minimumSeconds: number): void {
    const [start, end] = [this.#windowStart, this.#read()]
    this.#peak = Math.max(this.#peak, (end.others - start.others) / Math.max(end.wall - start.wall, minimumSeconds))
    this.#windowStart = end
  }
}

let meter: LoadMeter | undefined

export function watchLoad(): void {
  if (process.platform === 'linux') meter = new LoadMeter()
}

export const sampleLoad = (): void => meter?.sample()

/** Call after a measurement whose processes count as others. The load is then measured in a pause that fills a window. */
export async function sampleLoadInPause(): Promise<void> {
  meter?.skipWindow()
  await sleep(1000 * WINDOW_SECONDS + 100)
  sampleLoad()
}

/** Returns whether the machine was idle since `watchLoad`. If not, says so and sets exit code 3. */
export function mayRecord(what: string): boolean {
  const objection = meter === undefined ? 'the load was not measured, which needs Linux' : meter.reasonNotToRecord()
  if (objection === undefined) return true
  process.stderr.write(`Not recorded: ${what}: ${objection}.\n`)
  process.exitCode ||= 3
  return false
}
