import { expect, it } from 'vitest'
import { readSubjects, SettingsError, setupOf, systems } from './index.js'
import { kafka } from './registry.js'

const file = (text: string, name = 'server.properties') => ({ file: name, text })
const described = (action: () => unknown) => {
  try {
    action()
  } catch (error) {
    if (error instanceof SettingsError) return error.message
    throw error
  }
  return 'nothing'
}

it('takes the defaults of the version', () => {
  const valuesIn = (version: string) => setupOf(kafka, version, []).values
  expect(valuesIn('2.8')).toMatchObject({ acks: '1', 'enable.idempotence': false })
  expect(valuesIn('3.0')).toMatchObject({ acks: 'all', 'enable.idempotence': false })
  expect(valuesIn('3.0.1')).toMatchObject({ 'enable.idempotence': true })
  expect(valuesIn('3.1.0')).toMatchObject({ 'enable.idempotence': false })
  expect(valuesIn('3.9')).toMatchObject({ 'enable.idempotence': true, 'eligible.leader.replicas.version': '0' })
  expect(valuesIn('4.1')).toMatchObject({ 'eligible.leader.replicas.version': '1' })
})

it('uses the last of several values, with a remark', () => {
  const files = [file('acks=all\n\n# later\nacks=1\n'), file('min.insync.replicas = 2\r\n', 'topic.properties')]
  const { values, origins, remarks } = setupOf(kafka, '3.9', files, { 'min.insync.replicas': '1' })
  expect(values).toMatchObject({ acks: '1', 'min.insync.replicas': 1 })
  expect(origins.acks).toEqual({ file: 'server.properties', line: 4 })
  expect(remarks).toEqual([
    'acks=1 (server.properties:4) applies, not all (server.properties:1)',
    'min.insync.replicas=1 (assumed) applies, not 2 (topic.properties:1)',
  ])
})

it('lists unused settings, and suggests a name for a misspelt one', () => {
  const { others, remarks } = setupOf(kafka, '3.9', [file('broker.id=1\nmin.insync.replica=2\n')])
  expect(others).toEqual(['broker.id', 'min.insync.replica'])
  expect(remarks).toEqual(['min.insync.replica (server.properties:2) is unknown: did you mean min.insync.replicas?'])
})

it('rejects values that the system would reject', () => {
  const reading = (text: string) => described(() => setupOf(kafka, '3.9', [file(text)]))
  expect(reading('acks=2')).toBe("expected acks to be 0, 1 or all, got '2' (server.properties:1)")
  expect(reading('min.insync.replicas=0')).toMatch(/a whole number from 1 on, got '0'/)
  expect(reading('acks=1\nenable.idempotence=true')).toMatch(/enable.idempotence=true needs acks=all, got acks=1/)
  expect(described(() => setupOf(kafka, 'new', []))).toMatch(/expected a version of Apache Kafka from 0.11 on/)
  expect(described(() => setupOf(kafka, '3.9', [], { ack: 'all' }))).toMatch(/did you mean acks\?/)
})

it('notes that a setting has no effect in versions before its introduction', () => {
  const setup = setupOf(kafka, '3.9', [file('eligible.leader.replicas.version=1')])
  expect(setup.values['eligible.leader.replicas.version']).toBe('0')
  expect(setup.remarks).toEqual([expect.stringMatching(/has no effect in 3.9: there is such a setting since 4.0/)])
})

it('recognises a system by its settings', () => {
  expect(readSubjects(systems, [file('acks=all')]).subjects[0]!.setup.system).toBe(kafka)
  expect(() => readSubjects(systems, [file('maxconn = 1GB')])).toThrow(/expected settings of a system that is known/)
})
