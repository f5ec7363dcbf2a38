/** Applying changes to Kafka's producers and consumers. */
import { planEdits } from '../advice/edits.js'
import { type AdviceStep, manualStep, pickChanged } from '../advice/steps.js'
import type { Change } from '../change.js'
import type { AuditSubject } from '../subject.js'

const CLIENTS = {
  producer: ['acks', 'enable.idempotence', 'max.in.flight.requests.per.connection', 'transactional.id', 'retries'],
  consumer: ['auto.offset.reset', 'enable.auto.commit', 'isolation.level', 'group.id'],
}

/** Settings that do harm without a matching change of the application. */
const CODE_CHANGES: Readonly<Record<string, string>> = {
  'enable.auto.commit': 'Make the application commit offsets after it has processed the records.',
  'transactional.id':
    'Make the application send its output and its offsets in one transaction, with a unique id per instance. Effects outside Kafka are not covered. In Kafka Streams, set processing.guarantee=exactly_once_v2 instead.',
}

export function changeKafkaClients(subject: AuditSubject, change: Change): AdviceStep[] {
  const { spellings, defaultSources } = subject.setup
  const frameworks = Object.values(defaultSources).join()
  const isSpring = /Spring/.test(frameworks) || Object.values(spellings).some(({ platform }) => platform === 'spring')
  const edits = Object.entries(CLIENTS).flatMap(([role, names]) => {
    const entries = pickChanged(change, names)
    if (isSpring) {
      const isYaml = subject.files.some((file) => /(application|bootstrap)[^/]*\.ya?ml$/.test(file))
      return planEdits(subject, entries, {
        fallbackFile: "the application's configuration, at the top level",
        key: (name) =>
          name === 'transactional.id'
            ? 'spring.kafka.producer.transaction-id-prefix'
            : `spring.kafka.${role}.properties.${name}`,
        native: (key, value) => (isYaml ? `${key}: "${value}"` : `${key}=${value}`),
      })
    }
    const isConnect = /Connect/.test(frameworks)
    return planEdits(subject, entries, {
      fallbackFile: `the ${isConnect ? 'worker' : role}'s configuration`,
      files: new RegExp(`${isConnect ? 'connect' : role}[^/]*\\.properties$`),
      siblings: names,
      key: (name) => (isConnect ? `${role}.${name}` : name),
      mapsEnvironment: true,
    })
  })
  const code = Object.keys(change.settings).flatMap((name) => CODE_CHANGES[name] ?? [])
  return edits.length === 0 ? [] : [...code.map(manualStep), ...edits, manualStep('Restart the clients.')]
}
