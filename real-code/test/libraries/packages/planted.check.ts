/** A grow-only set with every method, and copies of it that each have a bug which only one scenario shows. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type ReplicatedType, replicated } from 'faultline/implementation'

type Doc = { items: Set<string>; own: string[]; emit(items: string[]): void; waiting?: string[][] }
type Type = ReplicatedType<Doc, string[], string[], string[]>

function addAll({ items }: Doc, added: string[]): void {
  for (const item of added) items.add(item)
}
function add(doc: Doc, item: string): void {
  doc.items.add(item)
  doc.own.push(item)
  doc.emit([item])
}

const correct: Omit<Type, 'name'> = {
  create: (_, emit) => ({ items: new Set(), own: [], emit }),
  updates: (doc, fresh) => ({ [`add ${fresh}`]: () => add(doc, fresh) }),
  read: ({ items }) => items,
  apply: addAll,
  combine: (changes) => changes.flat(),
  save: ({ items }) => [...items],
  merge: addAll,
  version: ({ items }) => [...items],
  diff: ({ items }, version) => [...items].filter((item) => !version.includes(item)),
  updatesEach: 2,
}
const withoutStates = { save: undefined, merge: undefined, version: undefined, diff: undefined }
const toggle = ({ items }: Doc, added: string[]) => added.map((item) => items.delete(item) || items.add(item))
const later =
  <A extends unknown[], R>(call: (...args: A) => R) =>
  (...args: A) =>
    sleep(5000).then(() => call(...args))

/** Each change also lists what its author had. The library may wait for that, but must not lose the change. */
const dependent = (keepsEarly: boolean): Partial<Type> => ({
  ...withoutStates,
  combine: undefined,
  create: (_, emit) => {
    const doc: Doc = { items: new Set(), own: [], emit: ([item]) => emit([item!, ...doc.items]), waiting: [] }
    return doc
  },
  apply(doc, change) {
    const isReady = ([item, ...had]: string[]) => had.every((each) => each === item || doc.items.has(each))
    if (keepsEarly || isReady(change)) doc.waiting!.push(change)
    for (const _ of doc.waiting!) for (const ready of doc.waiting!.filter(isReady)) doc.items.add(ready[0]!)
  },
  save: ({ items }) => [...items],
  load: (saved, id, emit) => Object.assign(dependent(true).create!(id, emit), { items: new Set(saved) }),
})

/** Publishes the additions of a turn together, in a microtask. */
const batching = (select: (batch: string[]) => string[]): Partial<Type> => ({
  create(_, emit) {
    const batch: string[] = []
    const publish = () => emit(select(batch.splice(0)))
    return { items: new Set(), own: [], emit: (items) => batch.push(...items) === 1 && queueMicrotask(publish) }
  },
})

const changes: Record<string, Partial<Type>> = {
  correct: {},
  'order-matters': { ...withoutStates, read: ({ items }) => [...items] },
  'not-idempotent': { ...withoutStates, apply: toggle },
  'needs-one-delivery': { ...withoutStates, apply: toggle, delivery: 'causal-once' },
  'batch-loses': { combine: (all) => all.at(-1)! },
  'relay-loses': {
    merge: (doc, saved) => addAll(doc, saved.slice(0, 2)),
    load: (saved, _, emit) => ({ items: new Set(saved), own: [], emit }),
    version: undefined,
    diff: undefined,
  },
  'reopening-loses': {
    ...withoutStates,
    save: ({ own }) => own,
    load: (own, _, emit) => ({ items: new Set(own), own, emit }),
  },
  'diff-loses': { diff: ({ own }) => own },
  'waits-for-earlier': dependent(true),
  'drops-early': dependent(false),
  'reopening-blocks-early': {
    ...dependent(true),
    // The saved state says that the waiting changes have arrived, but leaves them out.
    save: ({ items, waiting }) => [...items, ...waiting!.map(([item]) => `seen ${item}`)],
    load(saved, id, emit) {
      const doc = dependent(true).create!(id, emit) as Doc
      addAll(
        doc,
        saved.filter((item) => item.length === 1),
      )
      doc.waiting!.push = (change) =>
        saved.includes(`seen ${change[0]}`) ? 0 : Array.prototype.push.call(doc.waiting, change)
      return doc
    },
  },
  'shares-labels': {
    combine: (all) => all.at(-1)!,
    updates: (doc, fresh) => ({ 'go offline': () => add(doc, fresh) }),
  },
  'turn-correct': batching((batch) => batch),
  'turn-loses': batching((batch) => batch.slice(-1)),
  'turn-loses-enabled-update': {
    ...batching((batch) => batch.filter((item) => item !== `${batch[0]} marked`)),
    updates: (doc, fresh) => ({
      add: () => add(doc, fresh),
      ...Object.fromEntries(doc.own.map((item) => [`mark ${item}`, () => add(doc, `${item} marked`)])),
    }),
  },
  'invariant-holds': { invariant: (items: Set<string>) => items.size <= 6 },
  'invariant-fails': { invariant: (items: Set<string>) => items.size <= 2 },
  'constant-read': { read: () => 0 },
  'never-emits': { create: () => ({ items: new Set(), own: [], emit() {} }) },
  'random-ids': { updates: (doc) => ({ add: () => add(doc, `${crypto.randomUUID()} ${Date.now()}`) }) },
  'async-correct': {
    apply: later(addAll),
    read: async ({ items }) => items,
    updates: (doc) => ({ add: () => queueMicrotask(() => add(doc, `${Math.random()} ${new Date()}`)) }),
  },
  'async-batch-loses': { combine: later((all: string[][]) => all.at(-1)!) },
  'async-rejects': { merge: () => void Promise.reject(new Error('in the background')) },
}

export const suites = Object.entries(changes).map(([name, change]) => replicated({ name, ...correct, ...change }))
