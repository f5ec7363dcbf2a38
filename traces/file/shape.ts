/** Validates a trace against its JSON Schema and translates Ajv's errors into our messages. */
import type { ErrorObject } from 'ajv/dist/2020.js'
import { nearestName } from '../../kernel/base/index.js'
import { briefJson, type FileProblem, formatJsonPath, type JsonPath } from './location.js'
import { type TraceSchemaName, validatorOf } from './validators.js'

/** Returns the schema violations in no particular order; empty for a valid trace. */
export const shapeFindings = (value: unknown): FileProblem[] => findingsOf('protocol', value)

export const machineShapeFindings = (value: unknown): FileProblem[] => findingsOf('machine', value)

function findingsOf(schema: TraceSchemaName, value: unknown): FileProblem[] {
  const validate = validatorOf(schema)
  return validate(value) ? [] : (validate.errors ?? []).map((error) => toProblem(error, value))
}

function toProblem(error: ErrorObject, root: unknown): FileProblem {
  const path = pathOf(error.instancePath, root)
  const at = formatJsonPath(path)
  switch (error.keyword) {
    case 'required':
      return { path, text: `expected a field "${error.params.missingProperty}" in ${at}, got none` }
    case 'additionalProperties':
      return unknownField(error, path, at)
    case 'discriminator':
      return unknownEvent(error, path, at)
    default:
      return { path, text: `expected ${expectation(error)} as ${at}, got ${briefJson(error.data)}` }
  }
}

function expectation(error: ErrorObject): string {
  switch (error.keyword) {
    case 'type':
      return [error.params.type].flat().map(typeName).join(' or ')
    case 'const':
      return JSON.stringify(error.params.allowedValue)
    case 'enum':
      return oneOf(error.params.allowedValues)
    case 'minimum':
      return `a number of at least ${error.params.limit}`
    case 'minLength':
      return 'a name'
    case 'pattern':
      return 'the id of a message (m1, m2, …)'
    default:
      return `what the schema calls ${error.keyword}`
  }
}

function unknownField(error: ErrorObject, path: JsonPath, at: string): FileProblem {
  const field = String(error.params.additionalProperty)
  const required: readonly string[] = error.parentSchema?.required ?? []
  // List required fields first, so that they win ties between suggestions.
  const known = [...required, ...Object.keys(error.parentSchema?.properties ?? {})]
  return {
    path: [...path, field],
    at: 'key',
    text: `expected no field ${briefJson(field)} in ${at}${didYouMean(field, known) || ', got one'}`,
  }
}

function unknownEvent(error: ErrorObject, path: JsonPath, at: string): FileProblem {
  const kinds: string[] = error.parentSchema?.oneOf.flatMap(kindsOf)
  const got = error.params.tagValue
  const hint = typeof got === 'string' ? didYouMean(got, kinds) : ''
  return { path: [...path, 'type'], text: `expected ${oneOf(kinds)} as ${at}.type, got ${briefJson(got)}${hint}` }
}

function kindsOf(branch: { properties: { type: { const?: string; enum?: string[] } } }): string[] {
  const { type } = branch.properties
  return type.enum ?? (type.const === undefined ? [] : [type.const])
}

function didYouMean(got: string, known: readonly string[]): string {
  const nearest = nearestName(got, known)
  return nearest === undefined ? '' : ` — did you mean "${nearest}"?`
}

function oneOf(values: readonly string[]): string {
  return `one of ${values.join(', ')}`
}

function typeName(type: string): string {
  const names: Readonly<Record<string, string>> = {
    object: 'an object',
    array: 'a list',
    integer: 'a whole number',
    string: 'a string',
  }
  return names[type] ?? type
}

/** Converts a JSON pointer to a path. A segment is an index only if its parent is an array. */
function pathOf(pointer: string, root: unknown): JsonPath {
  const path: (string | number)[] = []
  let value = root
  for (const escaped of pointer.split('/').slice(1)) {
    const part = escaped.replaceAll('~1', '/').replaceAll('~0', '~')
    path.push(Array.isArray(value) ? Number(part) : part)
    value = Array.isArray(value) ? value[Number(part)] : (value as Readonly<Record<string, unknown>>)[part]
  }
  return path
}
