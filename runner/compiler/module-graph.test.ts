import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, onTestFinished, test } from 'vitest'
import { compileFile } from './compile.js'
import { ModuleGraph } from './module-graph.js'

const SOURCE = `
const shadowed = () => 0
function hidden() {}
function listNames() {
  const plain = (a) => {
    return { inner: () => a }
  }
  const shadowed = () => 1
  function declared() {}
  function hidden() {}
  class Local {}
  const methods = { key: async () => 2, 'two words': () => 3 }
  return [plain, plain().inner, shadowed, declared, hidden, Local, ...Object.values(methods)].map(({ name }) => name)
}
listNames()`

function compile(source: string): { readonly named: string; readonly code: string } {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-names-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'model.ts')
  writeFileSync(file, source)
  return { named: compileFile(file, true), code: new ModuleGraph(true).compiled(file).code }
}

test('functions keep their names and positions, and only those that would lose their name are named by a call', () => {
  const { named, code } = compile(SOURCE)
  const names = ['plain', 'inner', 'shadowed', 'declared', 'hidden', 'Local', 'key', 'two words']
  expect(runInNewContext(code)).toEqual(names)
  expect(names.filter((name) => code.includes(`"${name}")`))).toEqual(['shadowed', 'hidden', 'Local', 'two words'])
  const lengthsOfLines = (text: string): number[] => text.split('\n').map(({ length }) => length)
  expect(lengthsOfLines(code)).toEqual(lengthsOfLines(named))
})

test("calls of a file's own __name stay", () => {
  const { code } = compile('const __name = (_, name) => name; (() => { const f = __name(() => 0, "f"); return f })()')
  expect(runInNewContext(code)).toBe('f')
})
