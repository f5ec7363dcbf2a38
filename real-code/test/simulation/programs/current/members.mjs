/** Lists the globals, and the members of the built-in classes and namespaces. The same code runs in Node and in the sandbox. */
const load = process.getBuiltinModule

/** The instances and classes that no global leads to. */
const HIDDEN = {
  timer: () => {
    using timer = setTimeout(() => {})
    return timer
  },
  hash: () => load('crypto').createHash('md5'),
  'crypto.subtle': () => crypto.subtle,
  'navigator.locks': () => navigator.locks,
  'fs.Stats': () => load('fs').statSync(import.meta.filename),
  'fs.Dirent': () => load('fs').readdirSync(import.meta.dirname, { withFileTypes: true })[0],
}
for (const module of 'assert async_hooks crypto http https net string_decoder url util zlib'.split(' '))
  for (const name of Object.keys(load(module)).filter((key) => /^[A-Z][a-z]/.test(key)))
    HIDDEN[`${module}.${name}`] = () => load(module)[name]

const valueOf = (path) => (Object.hasOwn(HIDDEN, path) ? HIDDEN[path]() : globalThis[path])
const keyOf = (name) => (name.startsWith('Symbol.') ? Symbol[name.slice('Symbol.'.length)] : name)
const ownersOf = (value) =>
  typeof value === 'function' && /^[A-Z]/.test(value.name) ? [value, Object(value.prototype)] : [Object(value)]

function publicNamesOf(owner) {
  const names = []
  for (
    let at = owner;
    at !== null && at !== Object.prototype && at !== Function.prototype;
    at = Object.getPrototypeOf(at)
  )
    for (const key of Reflect.ownKeys(at)) {
      const name = typeof key === 'symbol' ? String(key.description) : key
      if (keyOf(name) === key && !/^(_|prototype$)/.test(name)) names.push(name)
    }
  return names
}

export const main = () => ({
  /** For each path, the type of its value, and the names of its members and of those of its instances. */
  list: () =>
    Object.fromEntries(
      [...Object.getOwnPropertyNames(globalThis), ...Object.keys(HIDDEN)]
        .filter((path) => !/^(_|global(This)?$)/.test(path))
        .map((path) => [path, { type: typeof valueOf(path), names: ownersOf(valueOf(path)).map(publicNamesOf) }]),
    ),
  /** Stand-ins may be added on demand, so the sandbox is asked for each name of Node's list. */
  findMissing: (list) =>
    Object.entries(list).flatMap(([path, { type, names }]) => {
      if (typeof valueOf(path) !== type) return [path]
      return ownersOf(valueOf(path)).flatMap((owner, i) =>
        (names[i] ?? [])
          .filter((name) => !(keyOf(name) in owner))
          .map((name) => `${path}${i ? '.prototype' : ''}.${name}`),
      )
    }),
  globals: () => Object.getOwnPropertyNames(globalThis).filter((name) => !name.startsWith('_')),
})
