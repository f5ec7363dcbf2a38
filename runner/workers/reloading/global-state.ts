/** Describes what all modules of a thread share, so that a change that a model has left behind can be noticed. */
import { runInNewContext } from 'node:vm'
import * as immutable from 'immutable'

export type GlobalState = ReadonlyMap<string, unknown>

const isObject = (value: unknown): value is object => Object(value) === value

/** Faultline's own globals, which it defines on first use. */
const isOwnKey = (key: string | symbol): boolean =>
  typeof key === 'symbol' && /^faultline\./.test(key.description ?? '')

/** Reading one of Node's own classes would load it, so only the language's globals, and Node's functions, are looked into. */
const LANGUAGE_GLOBALS: ReadonlySet<unknown> = new Set(runInNewContext('Object.getOwnPropertyNames(globalThis)'))
const isCheapToRead = (key: string | symbol): boolean => LANGUAGE_GLOBALS.has(key) || /^[a-z]/.test(String(key))

/** Stands for a value that was not read. Node defines many members by an accessor that replaces itself on first use. */
const UNREAD = Symbol('unread')

/** Covers the globals, their members and those of their prototypes, the environment, and the process's timers and listeners. */
export function captureGlobalState(): GlobalState {
  const state = new Map<string, unknown>()
  const addMembers = (path: string, owner: unknown, isRead = (_: string | symbol) => true): void => {
    if (!isObject(owner)) return
    for (const key of Reflect.ownKeys(owner)) {
      const descriptor = isRead(key) ? Object.getOwnPropertyDescriptor(owner, key)! : {}
      if (!isOwnKey(key)) state.set(`${path}.${String(key)}`, 'value' in descriptor ? descriptor.value : UNREAD)
    }
  }
  addMembers('globalThis', globalThis, isCheapToRead)
  for (const [path, value] of [...state]) {
    if (value === globalThis || value === console) continue
    addMembers(path, value)
    addMembers(`${path}.prototype`, state.get(`${path}.prototype`))
  }
  for (const [name, value] of Object.entries(process.env)) state.set(`process.env.${name}`, value)
  // The guards replace methods of Immutable on first use, so only their names can be compared.
  for (const [name, type] of Object.entries(immutable))
    if (typeof type === 'function' && /^[A-Z]/.test(name))
      state.set(`immutable.${name}`, [type, type.prototype].flatMap((owner) => Object.keys(owner ?? {})).join())
  state.set('timers', process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length)
  state.set(
    'listeners',
    process
      .eventNames()
      .map((name) => `${String(name)} ${process.listenerCount(name)}`)
      .sort()
      .join(),
  )
  return state
}

/** Returns the path of something that differs, if anything does. */
export function findGlobalChange(before: GlobalState): string | undefined {
  const now = captureGlobalState()
  const unread = [...before].flatMap(([path, value]) => (value === UNREAD ? path : []))
  const isChanged = (path: string): boolean =>
    (before.has(path) !== now.has(path) || !Object.is(before.get(path), now.get(path))) &&
    !unread.some((owner) => path === owner || path.startsWith(`${owner}.`))
  return [...now.keys(), ...before.keys()].find(isChanged)
}
