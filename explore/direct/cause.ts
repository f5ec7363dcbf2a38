/** Finds why code has another result when it is called directly, by giving it one returned value at a time. */
import { is, isCollection, isRecord } from 'immutable'
import { type Agreement, AS_STORED, returnsTrue, type ValueForm } from './direct-model.js'

/** `value` names a field or a variable, such as `replica.stamps`. */
export type Dependency =
  | { readonly type: 'order' | 'identity'; readonly value: string | undefined }
  | { readonly type: 'outer-variable'; readonly value?: string | undefined }

type Entries = readonly (readonly [unknown, unknown])[]

function entriesOf(value: unknown): Entries {
  if (isRecord(value) || isCollection(value)) return [...value.toSeq().entries()]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).filter(([, part]) => part !== undefined)
}

/** Expects equal values. */
function isReordered(returned: unknown, stored: unknown): boolean {
  if (returned === stored) return false
  const others = entriesOf(stored)
  return entriesOf(returned).some(([key, part], i) => !is(key, others[i]?.[0]) || isReordered(part, others[i]![1]))
}

/** Applies `form` to each field of a Record or a message, and to any other value as a whole. */
const byField =
  (form: ValueForm): ValueForm =>
  (name, returned, stored) => {
    if (isCollection(stored) || typeof stored !== 'object' || stored === null) return form(name, returned, stored)
    const own = new Map(entriesOf(returned))
    const fields = Object.fromEntries(
      entriesOf(stored).map(([field, part]) => [field, form(`${name}.${field}`, own.get(field), part)]),
    )
    return isRecord(stored) ? stored.merge(fields) : fields
  }

/** Expects code that disagrees on the values as they were returned. */
export function findDependency(agreement: Agreement): Dependency {
  const agrees: Agreement = (form) => returnsTrue(() => agreement(form))
  if (!agrees(AS_STORED)) return { type: 'outer-variable' }
  const [replaced, reordered] = [new Set<string>(), new Set<string>()]
  agrees(
    byField((name, returned, stored) => {
      if (returned !== stored) replaced.add(name)
      if (isReordered(returned, stored)) reordered.add(name)
      return returned
    }),
  )
  const value = [...reordered, ...replaced].find(
    (suspect) => !agrees(byField((name, returned, stored) => (name === suspect ? returned : stored))),
  )
  if (value !== undefined) return { type: reordered.has(value) ? 'order' : 'identity', value }
  if (agrees((_name, returned) => returned)) return { type: 'outer-variable' }
  const isOrder = !agrees((_name, returned, stored) => (isReordered(returned, stored) ? returned : stored))
  return { type: isOrder ? 'order' : 'identity', value }
}

interface DependencyWords {
  /** Completes "it depends on …". */
  subject(value: string | undefined): string
  readonly advice: string
}

const WORDS: Readonly<Record<Dependency['type'], DependencyWords>> = {
  order: {
    subject: (value = 'a Map, a Set or an object') => `the iteration order of ${value}`,
    advice: 'Searches try only one order: sort the entries or break the tie, or keep their order in a List',
  },
  identity: {
    subject: (value) => `the identity of ${value === undefined ? 'equal values' : `the value of ${value}`}`,
    advice: 'Searches share equal values: compare them with is(a, b) or .equals, not with ===',
  },
  'outer-variable': {
    subject: (value) => `${value === undefined ? 'a variable' : `the variable '${value}'`} outside the state`,
    advice: 'Searches do not restore it: keep it in the state or an observer, or compare two states with everyStep',
  },
}

export const describeDependency = ({ type, value }: Dependency): string => `depends on ${WORDS[type].subject(value)}`
export const adviseOnDependency = ({ type }: Dependency): string => WORDS[type].advice
