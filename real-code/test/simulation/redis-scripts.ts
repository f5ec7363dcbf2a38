/** Simulations in which clients send given commands to `redis()`. */
import { redis, simulation } from '../../simulation/index.js'
import { observedValues } from './inline-program.js'
import { programPath } from './sandbox-driver.js'

/** Groups of commands, whose words are separated by `|`. */
type Script = (string[] | number)[]

export const simulate = (file: string, options: object) =>
  simulation({
    name: 'redis',
    file: programPath(file),
    cluster: { app: 1 },
    roles: { cache: redis() },
    ...options,
  }) as never

export const scripted = (scripts: Script[], options = {}) =>
  simulate('raw-redis.mjs', {
    cluster: { app: scripts.length },
    workload: scripts.map((value, i) => [{ f: 'run', value, at: scripts.length === 1 ? 'app' : `app${i + 1}` }]),
    ...options,
  })

/** The bytes that each client has received, in every run in which all end. */
export const outcomesOf = (scripts: Script[], options = {}) =>
  observedValues(scripted(scripts, options), ({ history }) => {
    const ends = history.filter(({ type }) => type === 'ok').sort((a, b) => (`${a.process}` < `${b.process}` ? -1 : 1))
    return ends.length === scripts.length ? ends.map(({ value }) => value).join('| ') : undefined
  })

export const wordsIn = (scripts: Script[], options = {}) =>
  outcomesOf(scripts, options).map((bytes) =>
    bytes
      .replace(/[$*%>~]\d+\r\n|[+:]/g, '')
      .replaceAll('\r\n', ' ')
      .trim(),
  )
