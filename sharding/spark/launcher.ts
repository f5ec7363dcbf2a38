/** Finds Spark, Java and Python, and builds the command line of `spark-submit`. */
import { delimiter, join } from 'node:path'
import { findExecutable, UsageError } from '../../runner/platform/index.js'
import type { SparkFlags } from './options.js'

export type ProcessVariables = Readonly<Record<string, string | undefined>>

/** Whether the executor is the driver's own process. */
export const isSingleProcess = (master: string): boolean => /^local(\[|$)/.test(master)
export const isOnThisMachine = (master: string): boolean =>
  isSingleProcess(master) || master.startsWith('local-cluster[')

const LOOPBACK = '127.0.0.1'

function findProgram(name: string, { PATH = '' }: ProcessVariables): string | undefined {
  const folders = name.includes('/') ? ['.'] : PATH.split(delimiter).filter((folder) => folder !== '')
  return findExecutable(name, folders)
}

/** Finds `bin/name` under the folder that `variable` names, or else on PATH, as Spark's own scripts do. */
function findInHome(name: string, variable: string, env: ProcessVariables, advice: string): string {
  const home = env[variable]
  const found = findProgram(home ? join(home, 'bin', name) : name, env)
  if (found !== undefined) return found
  const where = home ? `in ${join(home, 'bin')} (from ${variable})` : 'on PATH'
  throw new UsageError(`expected ${name} ${where}, got none: ${advice}, or set ${variable} to an installation`)
}

/** Returns the path of `spark-submit`. Throws `UsageError` if a program is missing or a flag is malformed. */
export function findSpark({ conf = [], master }: SparkFlags, env: ProcessVariables): string {
  // The values are not quoted, because they may be secret.
  if (conf.some((setting) => !/^spark\.[^=\s]+=/.test(setting)))
    throw new UsageError('expected each --conf to be spark.name=value, such as spark.executor.memory=4g')
  if (conf.some((setting) => setting.startsWith('spark.master=')))
    throw new UsageError('expected the master in --master, got it in --conf')
  if (conf.some((setting) => /^spark\.submit\.deployMode=(?!client$)/.test(setting)))
    throw new UsageError('expected the deploy mode client: the driver must run here to write the report')
  if (!/^(local|yarn$|[a-z0-9]+:\/\/)/.test(master))
    throw new UsageError('expected --master to be local[N], yarn, or a URL such as spark://host:7077')
  if (process.platform === 'win32') throw new UsageError('expected Linux or macOS for Spark, got Windows: use WSL')
  const submit = findInHome('spark-submit', 'SPARK_HOME', env, 'install Spark with pip install pyspark')
  findInHome('java', 'JAVA_HOME', env, 'Spark needs Java 25 or later; install it')
  const python = env.PYSPARK_DRIVER_PYTHON || env.PYSPARK_PYTHON || 'python3'
  if (findProgram(python, env) === undefined && !conf.some((setting) => /^spark\.pyspark\.[\w.]*python=/.test(setting)))
    throw new UsageError(`expected ${python}, got none: install Python 3.15 or later, or name it in PYSPARK_PYTHON`)
  return submit
}

/** The options of `spark-submit`. Of two values for a property the later one wins, so the user's come last. */
export function submitOptions({ master, conf = [] }: SparkFlags, scratch: string): string[] {
  const local = [`spark.driver.host=${LOOPBACK}`, `spark.driver.bindAddress=${LOOPBACK}`, 'spark.ui.enabled=false']
  const settings = [
    'spark.ui.showConsoleProgress=false',
    // Python spills a shuffle to disk above this size, which bounds an executor's memory.
    'spark.python.worker.memory=128m',
    `spark.sql.warehouse.dir=${join(scratch, 'warehouse')}`,
    ...(isOnThisMachine(master) ? local : []),
    ...conf,
  ]
  return ['--master', master, '--deploy-mode', 'client', ...settings.flatMap((setting) => ['--conf', setting])]
}

export const submitEnvironment = ({ master }: SparkFlags, env: ProcessVariables): ProcessVariables => ({
  ...env,
  PYTHONDONTWRITEBYTECODE: '1',
  // The master and the workers of `local-cluster` ignore the driver's addresses.
  ...(isOnThisMachine(master) ? { SPARK_LOCAL_IP: LOOPBACK, SPARK_LOCAL_HOSTNAME: LOOPBACK } : {}),
})
