/** Compares the linearizability checker with Porcupine's, in process and after warm-up. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { loadHistory, type PublicHistory } from '../histories.js'
import { measure, minTimes, type Times } from '../measure.js'
import { markdown, writeSection } from '../results.js'
import { formatSignificant, SPREAD_HEADER, spreadCells } from '../spread.js'
import { formatCount, milliseconds, table } from '../text.js'
import { preparePorcupine } from './porcupine-setup.js'

/** Both checkers alternate on each log, so that they see the same load. The best pass counts. */
const PASSES = 5

interface Answer extends Times {
  readonly verdict: string
}

/** CPU seconds for one log. */
interface Compared {
  readonly name: string
  readonly operations: number
  readonly verdict: string
  readonly theirs: number
  readonly ours: number
  readonly withEvidence: number
}

export async function comparePorcupine(): Promise<void> {
  const section = {
    name: 'porcupine',
    title: 'Linearizability compared with Porcupine',
    command: 'npm run bench -- peers porcupine',
  }
  const setup = preparePorcupine()
  if (setup === undefined) return
  const { binary, versions, logs } = setup
  const driver = new Driver(binary)
  const compared = await compareAlternately(logs, driver)
  driver.close()
  writeSection({ ...section, versions, body: report(compared) })
}

async function compareAlternately(logs: readonly PublicHistory[], driver: Driver): Promise<readonly Compared[]> {
  const ready = logs.map((log) => ({ log, ours: loadHistory(log) }))
  const best = new Map<PublicHistory, { readonly ours: Times; readonly theirs: Times }>()
  for (let pass = 0; pass < PASSES; pass += 1)
    for (const { log, ours } of ready) {
      const known = best.get(log)
      if (known && log.model === 'kv-whole') continue
      const budget = budgetOf(log)
      const answer = await driver.ask(`${log.model}\t${log.file}\t${budget}`)
      if (answer.verdict !== ours.verdict)
        throw new Error(`${log.file}: Porcupine says ${answer.verdict}, we ${ours.verdict}`)
      const mine = measure(ours.judge, budget)
      best.set(log, { theirs: minTimes(answer, known?.theirs ?? answer), ours: minTimes(mine, known?.ours ?? mine) })
    }
  return ready.map(({ log, ours: { name, operations, verdict, explain } }) => ({
    name: log.model === 'kv-whole' ? `${name}, as one object` : name,
    operations,
    verdict,
    theirs: best.get(log)!.theirs.cpu,
    ours: best.get(log)!.ours.cpu,
    withEvidence: measure(explain, budgetOf(log)).cpu,
  }))
}

/** Seconds for one measurement. The unpartitioned log takes seconds per call, so it gets the minimum of rounds. */
const budgetOf = ({ model }: PublicHistory): number => (model === 'cas-register' ? 0.03 : model === 'kv' ? 0.3 : 0)

/** The driver process, which answers one line per request line. */
class Driver {
  readonly #process: ChildProcessWithoutNullStreams
  readonly #lines: AsyncIterator<string>

  constructor(binary: string) {
    this.#process = spawn(binary)
    this.#process.stderr.pipe(process.stderr)
    this.#lines = createInterface({ input: this.#process.stdout })[Symbol.asyncIterator]()
  }

  async ask(request: string): Promise<Answer> {
    this.#process.stdin.write(`${request}\n`)
    const { value, done } = await this.#lines.next()
    if (done) throw new Error(`the driver ended without an answer to: ${request}`)
    return JSON.parse(value) as Answer
  }

  close(): void {
    this.#process.stdin.end()
  }
}

const METHOD =
  "Porcupine's own test logs: etcd registers and a key-value store, one log also without partitioning by key. CPU time " +
  `in process after warm-up, without reading. The checkers alternate, and a verdict's time is the best of ${PASSES} ` +
  'medians (one for the unpartitioned log). Porcupine computes only the verdict in both rows; evidence is a ' +
  'linearization or a minimised counterexample. The command prints every log.'

function report(compared: readonly Compared[]): string {
  table(
    'CPU time in process, warm',
    ['log', 'operations', 'verdict', 'Porcupine, ms', 'Faultline, ms', 'ratio', 'with evidence, ms', 'ratio'],
    compared.map(({ name, operations, verdict, theirs, ours, withEvidence }) => [
      name,
      formatCount(operations),
      verdict,
      milliseconds(theirs),
      ...[ours, withEvidence].flatMap((time) => [milliseconds(time), formatSignificant(time / theirs)]),
    ]),
  )
  const line = (name: string, of: (each: Compared) => number) => {
    const ratios = compared.map((each) => of(each) / each.theirs)
    return [name, ...spreadCells(ratios), String(ratios.filter((ratio) => ratio > 1).length)]
  }
  const header = ['ratio per log', ...SPREAD_HEADER, 'logs above 1']
  const lines = [line('verdict only', ({ ours }) => ours), line('with evidence', ({ withEvidence }) => withEvidence)]
  table('Summary', header, lines)
  return `${METHOD}\n\n${markdown(header, lines)}`
}
