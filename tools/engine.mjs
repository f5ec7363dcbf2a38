// Compiles the engine's AssemblyScript to a module of the sources, so that bundles, pages and tests all find it.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'

const OPTIONS = [
  ...['-O3', '--noAssert', '--runtime', 'stub', '--importMemory', '--sharedMemory', '--enable', 'simd,threads'],
  ...['--initialMemory', '4096', '--maximumMemory', '65536'],
]

export async function compileEngine(root) {
  const folder = join(root, 'explore/engine/wasm')
  const target = join(root, 'explore/engine/code.ts')
  const digest = createHash('sha256').update(OPTIONS.join())
  // The result is part of the digest of the build, which must not depend on the line endings of a checkout.
  for (const file of readdirSync(folder).sort())
    digest.update(readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n'))
  const sources = digest.digest('hex').slice(0, 16)
  const beginning = `/** The engine, compiled. */\nexport const SOURCES = '${sources}'`
  if (existsSync(target) && readFileSync(target, 'utf8').startsWith(beginning)) return
  // Binaryen is itself WebAssembly and runs only once. Skipping V8's optimising compiler halves the CPU time.
  setFlagsFromString('--no-wasm-dynamic-tiering --no-wasm-tier-up')
  const { default: asc } = await import('assemblyscript/asc')
  let code = new Uint8Array()
  const { error, stderr } = await asc.main(['exports.ts', '--baseDir', folder, ...OPTIONS, '--outFile', 'code.wasm'], {
    writeFile: (_, contents) => {
      code = contents
    },
  })
  if (error !== null) throw new Error(`the engine cannot be compiled:\n${stderr.toString()}`)
  const text = `${beginning}\nexport const CODE =\n  '${Buffer.from(code).toString('base64')}'\n`
  // Write atomically, because tests may be reading the file.
  writeFileSync(`${target}-${process.pid}`, text)
  renameSync(`${target}-${process.pid}`, target)
}
