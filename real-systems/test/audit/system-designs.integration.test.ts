/**
 * Advice about a real system must work in that system. A recheck cannot show that, because it runs the model whose fields
 * the advice only names. So the printed text goes to `audit`, which starts from the system's own defaults.
 */
import { describe, expect, test } from 'vitest'
import { SYSTEM_DESIGNS, type SystemDesign } from '../../../cli/descriptions/index.js'
import { anomalyOfDesign } from '../../../cli/text/anomalies.js'
import { advise, DEFAULT_RECHECK, Rechecker } from '../../../explore/analyses/advice/index.js'
import { diffConfig, listRemedies } from '../../../explore/vary/config-patches.js'
import { formatSettings } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/index.js'
import { findCounterexample } from '../../../test/suites/remedies.js'
import { propertyTitle } from '../../../traces/index.js'
import { decideQuestion } from '../../audit/command/decide.js'
import { type AnySystem, setupOf, systems } from '../../audit/index.js'

type Assumed = Readonly<Record<string, string>>

interface AuditCase {
  /** The promise that the design breaks. */
  readonly promise: string
  /** What the title of the design says, and what `audit` has no default for. */
  readonly given?: Assumed
  /** Settings in which the configuration departs from the default without affecting its property, or the fix. */
  readonly immaterial?: readonly string[]
}

const CHECKPOINTS = { 'execution.checkpointing.interval': '1min' }

/** By system and configuration. */
const CASES: Readonly<Record<string, AuditCase>> = {
  'cassandra deletion-outage': { promise: 'stays-deleted', given: { replication: '2' } },
  'delta single-driver-store': { promise: 'no-loss' },
  'flink long-outage': {
    promise: 'no-loss',
    given: { ...CHECKPOINTS, 'sink.delivery-guarantee': 'exactly-once', 'job.downtime': '2h' },
  },
  'flink no-guarantee': {
    promise: 'no-loss',
    given: { ...CHECKPOINTS, 'sink.delivery-guarantee': 'none', 'job.downtime': '2h' },
  },
  'iceberg snapshot': { promise: 'serializable-merge', given: { 'write.merge.isolation-level': 'snapshot' } },
  // A producer with acks=1 turns idempotence off.
  'kafka acks-1': {
    promise: 'no-loss',
    given: { acks: '1', 'default.replication.factor': '2', 'enable.idempotence': 'false' },
  },
  'mongodb w1': { promise: 'no-loss', given: { w: '1' } },
  'mysql asynchronous': { promise: 'survives-failover' },
  'mysql timed-out': { promise: 'survives-failover', given: { rpl_semi_sync_source_enabled: 'ON' } },
  // Reads at a standby change no write.
  'postgresql asynchronous': { promise: 'survives-failover', immaterial: ['hot_standby'] },
  'redis asynchronous': { promise: 'survives-failover' },
}

/** Enough to find each violation here. Kafka's promise has too many states for a proof, so its pass is bounded. */
const STATES_MAX = 30_000
const BUDGET = { ...DEFAULT_RECHECK, confirming: { runs: 100, states: 1_000 } }

const suiteOf = (name: string) => catalogue.find(({ protocol }) => protocol.name === name)!

function modelOf(design: SystemDesign) {
  const suite = suiteOf(design.model)
  const title = anomalyOfDesign(suite, design).property
  const { configs, fields } = suite.protocol.definition
  const property = suite.properties.find((each) => propertyTitle(each) === title)!
  return { suite, property, fields, config: configs[design.config]! }
}

function printedFix(design: SystemDesign): string {
  const { suite, property } = modelOf(design)
  const { config } = design
  const rechecker = new Rechecker(suite, { config }, [property], { budget: BUDGET })
  return advise(rechecker, property, findCounterexample(suite, config, property))!.text
}

const parseSettings = (texts: readonly string[]): Assumed =>
  Object.fromEntries(texts.map((text) => text.split(/=(.*)/s).slice(0, 2)))

/** What a reader of the text would set. A setting that it asks to raise gets the highest value that `audit` proposes. */
function settingsIn(text: string, system: AnySystem): Assumed {
  const changes = /^Set (.*?)(?:, as in --config \S+)?\. Rechecked/.exec(text)?.[1]
  if (changes !== undefined) return parseSettings(changes.replaceAll(/ \(now .*?\)/g, '').split(/, (?=[\w.-]+=)/))
  const words = text.split(/,?\s/)
  return Object.fromEntries(
    Object.entries(system.settings)
      .filter(([name, { aliases = [] }]) => [name, ...aliases].some((each) => words.includes(each)))
      .map(([name, { proposed }]) => [name, String(proposed?.at(-1))]),
  )
}

const valuesOf = (system: AnySystem, assumed: Assumed) => setupOf(system, system.versions.newest, [], assumed).values

function verdictOf(system: AnySystem, name: string, assumed: Assumed): string {
  const promise = system.promises.find((each) => each.name === name)!
  const question = promise.question(valuesOf(system, assumed) as never, system.versions.newest)
  if (typeof question === 'string') throw new Error(`audit cannot decide ${name}: ${question}`)
  return decideQuestion(suiteOf(question.protocol), question, { states: STATES_MAX }).verdict
}

const audited = SYSTEM_DESIGNS.flatMap((design) =>
  systems.filter(({ name }) => name === design.system).map((system) => ({ title: design.title, design, system })),
)

describe.each(audited)('$title', ({ design, system }) => {
  const { promise, given = {}, immaterial = [] } = CASES[`${design.system} ${design.config}`]!

  test('has the defaults of the system', () => {
    const { fields, config } = modelOf(design)
    const isKnown = (name: string): boolean => Object.hasOwn(system.settings, name) && !immaterial.includes(name)
    const settings = Object.entries(parseSettings(formatSettings(fields, config))).filter(([name]) => isKnown(name))
    expect(valuesOf(system, { ...given, ...Object.fromEntries(settings) })).toEqual(valuesOf(system, given))
  })

  test('breaks a promise of audit, which the printed fix restores', { tags: ['long'] }, () => {
    expect(verdictOf(system, promise, given)).toBe('invalid')
    const text = printedFix(design)
    // Redis has no setting that prevents the loss, and its advice says so.
    if (design.system === 'redis') return expect(text).toMatch(/^No known setting fixes this/)
    expect(verdictOf(system, promise, { ...given, ...settingsIn(text, system) }), text).toBe('valid')
  })
})

test('a design whose first remedy is no setting of its system says what the fix takes there, if there is one', () => {
  const unexplained = SYSTEM_DESIGNS.filter((design) => {
    const { property, fields, config } = modelOf(design)
    const changed = Object.keys(diffConfig(config, listRemedies(property, config)[0] ?? {}))
    return design.fixNote === undefined && changed.some((field) => fields?.[field]?.setting === undefined)
  })
  // The remedy fails its recheck for CouchDB, so no fix is printed.
  expect(unexplained.map(({ system }) => system)).toEqual(['couchdb'])
})
