// Collects the licence notices of bundled packages, which must ship with their code.
import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'

/** Returns the licence texts of the packages that contain `inputs`, which are absolute or relative to `root`. */
export function collectLicences(root, inputs) {
  const folders = new Set(
    inputs.flatMap((input) => /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(input)?.[0] ?? []),
  )
  const texts = [...folders].sort().map((folder) => {
    const read = (file) => readFileSync(resolve(root, folder, file), 'utf8')
    const { name, version } = JSON.parse(read('package.json'))
    const file = readdirSync(resolve(root, folder)).find((each) => /^licen[cs]e/i.test(each))
    // Some packages end their README with the licence.
    const text = file === undefined ? /^#* ?licen[cs]e\b[\s\S]*/im.exec(read('README.md'))?.[0] : read(file)
    if (text === undefined) throw new Error(`${name} has no licence text`)
    return `${name} ${version}\n\n${text.trim()}\n`
  })
  return texts.join('\n\n')
}
