/** The copies that `init --from` makes import only each other and public names. */
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { catalogue } from '../../properties/index.js'
import { FIRST_EDITS } from './first-edits.js'
import { shippedModelTemplate } from './shipped-model.js'

const exported = JSON.parse(readFileSync(new URL('../../tools/exports.json', import.meta.url), 'utf8'))

test.each(catalogue.map(({ protocol }) => protocol.name))('the copy of %s imports only public names', (name) => {
  const files = shippedModelTemplate(name).sources!()
  const unresolved = [...files].flatMap(([path, text]) =>
    [...text.matchAll(/^(?:import|export) ([^'=]*?) from '([^']*)'/gm)].flatMap(([, bindings, specifier]) => {
      if (specifier === 'immutable') return []
      if (specifier!.startsWith('.'))
        return files.has(posix.join(posix.dirname(path), specifier!.replace(/js$/, 'ts')))
          ? []
          : [`${path}: ${specifier}`]
      return bindings!
        .replaceAll(/\btype\b| as \w+/g, '')
        .match(/\w+/g)!
        .filter((each) => !exported[specifier!]?.documented.includes(each))
        .map((each) => `${path}: ${each} from ${specifier}`)
    }),
  )
  expect(unresolved).toEqual([])
  expect(
    [...files.keys()].filter((path) => /^properties\/(kinds\/(options|conditions|caller)|catalogue)\.ts/.test(path)),
  ).toEqual([])
})

test.each(Object.entries(FIRST_EDITS))(
  'the copy of %s has one protocol, and the line that its README edits',
  (name, { file, from }) => {
    const files = shippedModelTemplate(name).sources!()
    expect([...files.values()].join().match(/\bprotocol\(/g)).toHaveLength(1)
    expect(files.get(file)!.split(from)).toHaveLength(2)
  },
)
