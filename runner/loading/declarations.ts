/**
 * Records the suites, properties and variants that a model file makes while it loads, and whether any code uses them.
 *
 * A declaration is used once a defining field is read. Every use does that: exporting a suite, listing a property,
 * spreading one into another, or passing it to the library. So no pattern of reuse needs a rule of its own.
 */
import { type DeclaredKind, setLoadListener } from '../../kernel/base/index.js'
import { captureStack } from '../../kernel/guards/index.js'

type CallStack = ReturnType<typeof captureStack>

export interface Declared {
  readonly kind: DeclaredKind
  readonly value: object
  /** Starts at the caller of the constructor. */
  readonly call: CallStack
  isUsed: boolean
}

export interface LoadRecord {
  readonly declared: Declared[]
}

/** A planted bug needs only the names of its variant and of the property that catches it. */
const DEFINING_FIELDS: Readonly<Record<DeclaredKind, readonly string[]>> = {
  suite: ['properties', 'protocol', 'machine'],
  property: ['kind', 'name'],
  variant: ['definition', 'variant'],
}

/** Enough to reach the top level of a file through the user's own factories. */
const FRAMES_MAX = 10

/** Loads may overlap. Each then records the declarations of all, and their stacks tell them apart. */
const active = new Set<LoadRecord>()

/** Adds to `record` what is declared until `load` settles. */
export async function recordLoad<T>(record: LoadRecord, load: () => Promise<T>): Promise<T> {
  // The same file is being loaded already.
  if (active.has(record)) return load()
  active.add(record)
  setLoadListener({ declared: onDeclared })
  try {
    return await load()
  } finally {
    active.delete(record)
    if (active.size === 0) setLoadListener(undefined)
  }
}

function onDeclared(kind: DeclaredKind, value: object, callee: (...args: never[]) => unknown): void {
  const declared: Declared = { kind, value, call: captureStack(callee, FRAMES_MAX), isUsed: false }
  for (const field of DEFINING_FIELDS[kind].filter((name) => name in value))
    onFirstRead(value, field, () => {
      declared.isUsed = true
    })
  for (const record of active) record.declared.push(declared)
}

/** The field is an ordinary one again after its first access, unless the object has been frozen. */
function onFirstRead(target: object, field: string, notify: () => void): void {
  const original = Object.getOwnPropertyDescriptor(target, field)!
  const restore = (value: unknown): unknown => {
    notify()
    Reflect.defineProperty(target, field, { ...original, value })
    return value
  }
  Object.defineProperty(target, field, { get: () => restore(original.value), set: restore })
}
