/** Compares the objects that `fs`, `os` and `process` hand out with those of real Node. */
import { expect, test } from 'vitest'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { runInNode, runMethod, useProgramFolders } from './sandbox-driver.js'

const EXPRESSIONS = [
  'typesOf(fs.statSync(file))',
  'typesOf(fs.lstatSync(folder))',
  'typesOf(fs.statSync(file, { bigint: true }))',
  "typesOf(entry(), ['name', 'parentPath', 'isFile', 'isDirectory', 'isSymbolicLink'])",
  '[fs.statSync(file) instanceof fs.Stats, entry() instanceof fs.Dirent, entry().isFile()]',
  "[file, folder + '/./1.sql', folder].map((path) => fs.statSync(path).ino === fs.statSync(file).ino)",
  "[fs.readdirSync(folder, 'buffer').map(Buffer.isBuffer), fs.readdirSync(folder, 'hex')]",
  'errorOf(() => fs.readFileSync(folder))',
  'errorOf(() => fs.readdirSync(file))',
  'errorOf(() => fs.accessSync(file, fs.constants.X_OK))',
  "errorOf(() => fs.statSync(folder + '/2.sql'))",
  "typesOf(os.userInfo(), ['uid', 'gid', 'username', 'homedir'])",
  'typesOf(os.cpus()[0].times)',
  "typesOf(process.versions, ['node', 'v8', 'uv', 'modules', 'openssl', 'napi'])",
  "typesOf(process.stdout, ['writable', 'destroyed', 'writableLength', 'write', 'end', 'cork', 'pipe', 'on'])",
]

const file = useProgramFolders()({
  'main.mjs': `import fs from 'node:fs'
    import os from 'node:os'
    import { fileURLToPath } from 'node:url'
    const folder = fileURLToPath(new URL('sql', import.meta.url)), file = folder + '/1.sql'
    const entry = () => fs.readdirSync(folder, { withFileTypes: true })[0]
    // Later versions of Node have the dates on the prototype.
    const keysOf = (value) => [...new Set([...Object.keys(value), 'atime', 'mtime', 'ctime', 'birthtime', 'isFile', 'isFIFO'])].sort()
    const typesOf = (value, keys = keysOf(value)) => keys.map((key) => key + ' ' + typeof value[key])
    function errorOf(action) {
      try { action() } catch ({ code, errno, syscall, path }) { return [code, errno, syscall, typeof path] }
    }
    export const main = () => ({ ${EXPRESSIONS.map((text, i) => `m${i}: () => ${text}`).join()},
      config: () => process.config.variables.host_arch })`,
  'sql/1.sql': 'select 1',
  'package.json': '{}',
})
const [sandbox, real] = [new Sandbox(file), runInNode(file)]

test.each(EXPRESSIONS.map((text, i) => [text, `m${i}`]))('%s', (_, method) => {
  expect(real[method]!.value).toBeDefined()
  expect(runMethod(sandbox, method).value).toEqual(real[method]!.value)
})

test('a member that describes the host is refused', () => {
  expect(() => runMethod(sandbox, 'config')).toThrow('process.config.variables.host_arch is not simulated')
})
