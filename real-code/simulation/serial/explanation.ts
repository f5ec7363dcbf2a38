/** Shows an outcome beside the nearest serial one. */
import type { Json } from '../../../kernel/index.js'
import { operationName } from './attempts.js'
import type { Entry } from './entries.js'
import type { SerialDifference } from './nearest-run.js'

const LOCATIONS_MAX = 6
const VALUES_MAX = 4
const WHOLE_LENGTH_MAX = 80
const VALUE_LENGTH_MAX = 200

const isObject = (value: unknown): value is Record<string, Json> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Of a long object, only the first field, which is usually its key, and those that differ from `other`. */
function abridge(value: Json, other: Json | undefined): string {
  const whole = JSON.stringify(value)
  if (whole.length <= WHOLE_LENGTH_MAX || !isObject(value) || !isObject(other)) return whole
  const fields = Object.entries(value)
  const kept = fields.filter(([name, field], i) => i === 0 || JSON.stringify(field) !== JSON.stringify(other[name]))
  const texts = kept.map(([name, field]) => `${JSON.stringify(name)}:${abridge(field, other[name])}`)
  return `{${[...texts, ...(kept.length < fields.length ? ['…'] : [])]}}`
}

function showValue(value: Json, other: Json | undefined): string {
  const text = abridge(value, other)
  return text.length > VALUE_LENGTH_MAX ? `${text.slice(0, VALUE_LENGTH_MAX)}…` : text
}

function showValues(own: readonly Entry[], other: readonly Entry[]): string {
  const shown = own.slice(0, VALUES_MAX).map(({ value }, i) => showValue(value, other[i]?.value))
  return [...shown, ...(own.length > VALUES_MAX ? [`${own.length - VALUES_MAX} more`] : [])].join(' and ')
}

/** `claim` completes the sentence "No serial run …". */
export function explainDifference(claim: string, difference: SerialDifference): string[] {
  const { run, observed, serial, isAfterTimers, remark } = difference
  const order = run.done.map(({ operation }) => operationName(operation)).join(', then ') || 'no operation'
  const locations = [...new Set([...observed, ...serial].map(({ name }) => name))]
  const lines = locations.slice(0, LOCATIONS_MAX).map((location) => {
    const [own, other] = [observed, serial].map((entries) => entries.filter(({ name }) => name === location))
    const [here, there] = [showValues(own!, other!), showValues(other!, own!)]
    if (here === '') return `${location}: ${there} is missing here`
    return there === ''
      ? `${location}: ${here} is only here`
      : `${location}: ${here} here, but ${there} in the serial run`
  })
  return [
    `No serial run ${claim}${isAfterTimers ? ', even after the pending timers have fired' : ''}. The nearest runs ${order}.`,
    ...lines,
    ...(locations.length > LOCATIONS_MAX ? [`and ${locations.length - LOCATIONS_MAX} more differences`] : []),
    ...(remark === undefined ? [] : [remark]),
  ]
}
