// Keeps the library one copy when a loader compiles it to CommonJS, as tsx does for `require`. A dynamic `import` would
// load the chunks a second time, as ES modules, with their own classes, symbols and module state.
import { relative } from 'node:path'

/** A chunk by its relative path, or an entry point as `importBuilt` names it. */
const OWN_IMPORT = /\bimport\(("\.\.?\/[^"]+\.js"|new URL\(\w+, OWN_FOLDER\)\.href)\)/g

/** Makes a built module load other chunks with `require` if it was itself loaded that way. Line numbers are preserved. */
export function linkOwnImports(code, file, outdir) {
  const linked = code.replace(OWN_IMPORT, '(requireOwn($1) ?? $&)')
  if (linked === code) return code
  // The file name is compared because a bundle or `node --eval` also has a `module`, in another folder.
  const ending = JSON.stringify(`/dist/${relative(outdir, file).replaceAll('\\', '/')}`)
  return `${linked}function requireOwn(path) {
  if (typeof module === "object" && module.filename?.replaceAll("\\\\", "/").endsWith(${ending}))
    return Promise.resolve().then(() =>
      module.require(path.startsWith("file:") ? module.require("node:url").fileURLToPath(path) : path));
}
`
}
