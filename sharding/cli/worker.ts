/** `faultline worker`: answers each job on standard input with one line on standard output. */
import { constants } from 'node:os'
import { print } from '../../cli/print.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { EXIT, programUrl } from '../../runner/platform/index.js'
import { errorLine, inputLines, JOB_BYTES_MAX, JobHost, parseJob } from '../batch/index.js'

const PARENT_POLL_MS = 1_000

/** Returns 0 once every line is answered, whatever the verdicts: schedulers take any other code for a failure. */
export async function workerCommand({ ascii = false }: OutputFlags): Promise<number> {
  const host = new JobHost(programUrl('sharding/cli/worker-jobs'))
  process.on('exit', () => host.stop())
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]))
  // Spark cancels a task by killing its Python process, which then cannot end this one.
  const parent = process.env.FAULTLINE_WORKER_PARENT
  if (parent !== undefined)
    setInterval(() => String(process.ppid) === parent || process.exit(EXIT.unknown), PARENT_POLL_MS).unref()
  try {
    for await (const { number, bytes } of inputLines(process.stdin)) {
      const job = bytes === undefined ? lineTooLongError(number) : parseJob(bytes, number)
      // Jobs mask their own results. Their traces and shards must stay exact.
      print(`${typeof job === 'string' ? job : await host.run(job)}\n`, { ascii, json: true, isExact: true })
      if (!(await flushStdout())) return EXIT.unknown
    }
    return EXIT.valid
  } finally {
    host.stop()
  }
}

const lineTooLongError = (number: number): string =>
  errorLine(null, 'input', `line ${number}: expected at most ${JOB_BYTES_MAX / 2 ** 20} MiB; use "files" instead`)

/** Waits for a slow reader. Resolves with false if the reader has gone. */
const flushStdout = (): Promise<boolean> => new Promise((settle) => process.stdout.write('', (error) => settle(!error)))
