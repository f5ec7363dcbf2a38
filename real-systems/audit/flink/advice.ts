/** Applying changes to a Flink job: brokers first, then the job, then the consumers of its output. */
import { planEdits } from '../advice/edits.js'
import {
  type AdviceStep,
  type Adviser,
  manualStep,
  mergeIntoResource,
  nestSettings,
  pickChanged,
  type SettingEntry,
  stepWithLines,
} from '../advice/steps.js'
import type { Change } from '../change.js'
import { isVersionAtLeast } from '../setting.js'
import type { AuditSubject } from '../subject.js'

const CHECKPOINTS = ['interval', 'mode', 'dir'].map((name) => `execution.checkpointing.${name}`)
const TIMEOUT = 'properties.transaction.timeout.ms'
const TIMEOUT_MAX = 'transaction.max.timeout.ms'
const SINK = ['sink.delivery-guarantee', 'properties.acks', TIMEOUT]

const optionName = (name: string, { setup }: AuditSubject): string =>
  name === 'execution.checkpointing.dir' && !isVersionAtLeast(setup.version, '1.20') ? 'state.checkpoints.dir' : name

/** Brokers reject a producer whose timeout exceeds their limit, as the sink's default does. */
function changeBrokers(subject: AuditSubject, { settings }: Change): AdviceStep[] {
  const { values } = subject.setup
  const isAffected =
    settings['sink.delivery-guarantee'] === 'exactly-once' || TIMEOUT in settings || TIMEOUT_MAX in settings
  const needed = Number(settings[TIMEOUT_MAX] ?? settings[TIMEOUT] ?? values[TIMEOUT])
  if (!isAffected || needed <= Number(values[TIMEOUT_MAX])) return []
  return [
    ...planEdits(subject, [[TIMEOUT_MAX, needed]], {
      fallbackFile: "each Kafka broker's server.properties, unless it allows more",
    }),
    manualStep('Restart the brokers one at a time.'),
  ]
}

function changeJob(subject: AuditSubject, change: Change): AdviceStep[] {
  const { spellings, version } = subject.setup
  const checkpoints = pickChanged(change, CHECKPOINTS)
  const isInScript = ([name]: SettingEntry): boolean => spellings[name]?.syntax === 'sql'
  const toSql = ([name, value]: SettingEntry): string => `'${spellings[name]?.written ?? name}' = '${value}'`
  const sink = pickChanged(change, SINK)
  if (change.settings['sink.delivery-guarantee'] === 'exactly-once')
    sink.push(['sink.transactional-id-prefix', '<unique-prefix>'])
  const hasOptionsFile = ['connector', ...SINK].some((name) => (spellings[name]?.syntax ?? 'sql') !== 'sql')
  const options = checkpoints.filter((entry) => !isInScript(entry))
  const isOperated = subject.platform === 'flink-operator'
  const keyed = options.map(([name, value]): SettingEntry => [optionName(name, subject), value])
  const steps = [
    ...mergeIntoResource('FlinkDeployment', nestSettings('flinkConfiguration', isOperated ? keyed : [])),
    ...planEdits(subject, isOperated ? [] : options, {
      fallbackFile: `the Flink configuration (${isVersionAtLeast(version, '1.19') ? 'config.yaml' : 'flink-conf.yaml'})`,
      files: /(^|\/)(config|flink-conf)\.yaml$/,
      siblings: CHECKPOINTS,
      key: (name) => optionName(name, subject),
      native: (key, value) => `${key}: ${value}`,
    }),
    ...stepWithLines(
      'edit',
      "In the job's script, change the statements to",
      checkpoints.filter(isInScript).map((entry) => `SET ${toSql(entry)};`),
    ),
    ...(hasOptionsFile
      ? planEdits(subject, sink, { fallbackFile: "the sink's options", siblings: ['connector', ...SINK] })
      : stepWithLines(
          'edit',
          "In the WITH clause of the sink's table, set",
          sink.map((entry, i) => toSql(entry) + (i < sink.length - 1 ? ',' : '')),
        )),
    ...stepWithLines(
      'edit',
      "Give the database table a unique key, and declare it in the sink's CREATE TABLE",
      'sink.primary-key' in change.settings ? ['PRIMARY KEY (<columns>) NOT ENFORCED'] : [],
    ),
  ]
  return steps.length === 0
    ? []
    : [...steps, manualStep('Stop the job with a savepoint, and resubmit it from that savepoint.')]
}

export const flinkAdviser: Adviser = {
  format: (name, value, subject) => `${optionName(name, subject)}=${value}`,
  steps: (subject, change) => [
    ...changeBrokers(subject, change),
    ...changeJob(subject, change),
    ...planEdits(subject, pickChanged(change, ['isolation.level']), {
      fallbackFile: "the configuration of each consumer of the sink's topic",
    }),
  ],
  costs: {
    'execution.checkpointing.interval': 'checkpoints take time and storage',
    'execution.checkpointing.mode': 'aligning barriers delays records under backpressure',
    'execution.checkpointing.dir': 'checkpoints fail while that storage is unavailable',
    'sink.delivery-guarantee': 'checkpoints wait for Kafka, and fail while it is unavailable',
    'properties.acks': 'lost availability: the sink stalls while too few replicas are in sync',
    [TIMEOUT]: 'lost availability: an abandoned transaction blocks read_committed consumers for this long',
    'isolation.level': 'consumers see output only after each checkpoint, and none while the job is down',
  },
}
