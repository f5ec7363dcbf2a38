// Generates the pages of docs/reference/api/ from the declarations in dist/. `npm run docs` saves them.
import { readFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { resolveExports, resolveName, stripComment } from './declared-exports.mjs'
import { listEntryPoints } from './entry-points.mjs'

/** Inferred types of constants can run to hundreds of lines. Longer ones than this, in characters, are abbreviated. */
const CONSTANT_LENGTH_MAX = 500
/** Signatures mention these, but users only pass their values on, or never see one. */
const OPAQUE_TYPES = new Set(
  `ActionInstance AnswerWithReads AnyValue Campaign CampaignFile ChosenEvent Common Conditions Domain Each EachSubset EmitWords
  ErasedMachine HistoryProperty LivenessProperty MachineLayout MatcherResult Nodes NodeStepRule OneOf PackedField
  ReservedNames RoleOf ServiceRole ShardWork SimulatedVocabulary State StateProperty StepProperty SubsetOf UntypedRoles`.split(
    /\s+/,
  ),
)
/** These are written as computed types, but describe values that users read. */
const COMPUTED_DATA_TYPES = new Set(['Observation'])
const NOTE =
  'Part of the [API reference](../library.md), which starts with the core names. `npm run docs` generates this page.'

const root = join(import.meta.dirname, '..')
const dist = join(root, 'dist')
const pinned = JSON.parse(readFileSync(join(root, 'tools/exports.json'), 'utf8'))

const entries = listEntryPoints(root).map(({ specifier, path }) => {
  const exports = [...resolveExports(join(dist, `${path}.d.ts`))].sort(([a], [b]) => a.localeCompare(b, 'en'))
  for (const [name, declaration] of exports) if (!declaration) throw new Error(`${specifier}: cannot resolve ${name}`)
  const header = /^\/\*\*[\s\S]*?\*\//.exec(readFileSync(join(root, `${path}.ts`), 'utf8'))?.[0]
  const summary = renderDoc(stripComment(header))
  return { title: specifier, file: `${basename(specifier)}.md`, exports, summary, isModel: path.startsWith('models/') }
})
const libraries = entries.filter(({ isModel }) => !isModel)

/** The section that describes each declaration, which is that of its first export. */
const sections = new Map()

function addSections({ title, file, exports }) {
  // As on GitHub, headings that differ only in case get numbered anchors.
  const counts = new Map([[title.toLowerCase().replace('/', ''), 1]])
  for (const [name, declaration] of exports) {
    const slug = name.toLowerCase()
    const count = counts.get(slug) ?? 0
    counts.set(slug, count + 1)
    const link = `[\`${name}\`](${file}#${slug}${count === 0 ? '' : `-${count}`})`
    if (!sections.has(declaration)) sections.set(declaration, { title, name, link })
  }
}

function renderDoc(doc) {
  return doc
    .replace(/^@param (\w+)/gm, '- `$1`:')
    .replace(/^@(\w)(\w+)/gm, (_, first, rest) => `- ${first.toUpperCase()}${rest}`)
    .replace(/^ {4}.*|`[^`]*`|</gm, (match) => (match === '<' ? '&lt;' : match))
}

function renderCode({ node, code }) {
  const plain = code
    .replace(/^declare |import\(["'][^"']+["']\)\.|^ *(#private|private \w[\w ]*);\n/gm, '')
    .replace(/^( {4})+/gm, (indent) => indent.slice(indent.length / 2))
  const isLong = node.type === 'VariableDeclarator' && plain.length > CONSTANT_LENGTH_MAX
  return isLong ? plain.replace(/^(const \w+: \w+)<[\s\S]*>$/, '$1<…>') : plain
}

const typesIn = (code, file) =>
  (code.replace(/\/\*\*[\s\S]*?\*\//g, '').match(/\b[A-Z]\w+/g) ?? []).flatMap((name) => resolveName(file, name) ?? [])

/** Finds a member of an interface or its bases: its text with the doc comment, and its type. */
function memberOf(owner, name) {
  const { node, code } = owner?.parts[0] ?? {}
  if (node?.type !== 'TSInterfaceDeclaration' || node.typeParameters) return undefined
  const members = node.body.body
  const index = members.findIndex(({ key }) => key?.name === name)
  if (index < 0)
    return node.extends.map(({ expression }) => memberOf(resolveName(owner.file, expression.name), name)).find(Boolean)
  const slice = (start, end) => renderCode({ node, code: code.slice(start - node.start, end - node.start) })
  const { end, optional, typeAnnotation } = members[index]
  if (!typeAnnotation) return undefined
  const type = slice(typeAnnotation.typeAnnotation.start, typeAnnotation.end) + (optional ? ' | undefined' : '')
  return { file: owner.file, text: slice(members[index - 1]?.end ?? node.body.start + 1, end), type }
}

/**
 * Writes out the members that code borrows with `Owner['field']` or `extends Pick<Owner, …>`, so that the reader does not need the
 * whole owner. Returns the new code and the types that it mentions.
 */
function inlineMembers(original, file) {
  const types = []
  let own = original
  const borrow = (reference, member, text) => {
    const inlined = inlineMembers(text, member.file)
    types.push(...inlined.types)
    own = own.replace(reference, '')
    return inlined.code
  }
  let code = original.replace(/(?<=: )(\w+)\['(\w+)'\](?=;)/g, (reference, owner, name) => {
    const member = memberOf(resolveName(file, owner), name)
    return member ? borrow(reference, member, member.type) : reference
  })
  const bases = /^interface \w+ extends (.*) \{/.exec(code)?.[1] ?? ''
  for (const [reference, owner, names] of [...bases.matchAll(/Pick<(\w+), ([\w' |]+)>/g)].reverse()) {
    const members = names.match(/\w+/g).map((name) => memberOf(resolveName(file, owner), name))
    if (members.includes(undefined)) continue
    const text = members.map((member) => borrow(reference, member, member.text)).join('')
    code = code.replace(
      /.*/,
      (head) =>
        head.replace(`${reference}, `, '').replace(`, ${reference}`, '').replace(` extends ${reference}`, '') + text,
    )
  }
  return { code, types: [...typesIn(own, file), ...types] }
}

const typesOf = ({ parts, file }) => parts.flatMap((part) => inlineMembers(renderCode(part), file).types)

function renderDeclaration(name, declaration) {
  const parts = declaration.parts.flatMap((part) => [
    renderDoc(part.doc),
    `\`\`\`typescript\n${inlineMembers(renderCode(part), declaration.file).code.replace(new RegExp(`\\b${declaration.name}\\b`), name)}\n\`\`\``,
  ])
  const isAlias = name !== declaration.name && /^[A-Z]/.test(name)
  const links = [...new Set(typesOf(declaration))]
    .filter((type) => type !== declaration && sections.has(type))
    .map((type) => sections.get(type).link)
  return [
    ...parts,
    isAlias ? `Other signatures refer to it as \`${declaration.name}\`.` : '',
    links.length === 0 ? '' : `Types: ${links.join(', ')}.`,
  ]
}

function renderExports({ title, exports }) {
  return exports.flatMap(([name, declaration]) => {
    const first = sections.get(declaration)
    const isFirst = first.title === title && first.name === name
    const body = isFirst ? renderDeclaration(name, declaration) : [`The same as ${first.link} of \`${first.title}\`.`]
    return [`## \`${name}\``, ...body]
  })
}

/** Whether a user writes or reads values of this type. A type that only computes another one is for the compiler. */
const isUserFacing = ({ name, parts }) =>
  !OPAQUE_TYPES.has(name) &&
  parts.every(({ node }) =>
    node.type === 'TSTypeAliasDeclaration'
      ? COMPUTED_DATA_TYPES.has(name) ||
        !(node.typeParameters && /^TS(Conditional|Mapped|IndexedAccess)Type/.test(node.typeAnnotation.type))
      : node.type === 'TSInterfaceDeclaration',
  )

/** Lists the types that exports mention. Base interfaces, and the options and results of commands, are followed transitively. */
function listSupportingTypes() {
  const found = new Set(sections.keys())
  for (const declaration of found) {
    const { file } = declaration
    const isIn = (folder) => file.startsWith(join(dist, folder))
    const isOfCommand =
      ['api', 'runner', 'real-systems', 'real-code', 'sharding'].some(isIn) && !isIn('real-systems/claims/statements')
    const followsAll = sections.has(declaration) || isOfCommand
    const bases = /^interface .* extends (.*)/.exec(renderCode(declaration.parts[0]))?.[1] ?? ''
    for (const type of followsAll ? typesOf(declaration) : typesIn(bases, file)) if (isUserFacing(type)) found.add(type)
  }
  return [...found].filter((type) => !sections.has(type)).sort((a, b) => a.name.localeCompare(b.name, 'en'))
}

function renderModel({ title, summary, exports: all }) {
  const exports = all.filter(([name]) => pinned[title].documented.includes(name))
  const files = [...new Set(exports.map(([, { file }]) => file))].sort()
  const rows = files.map((file) => {
    const source = relative(dist, file)
      .replaceAll('\\', '/')
      .replace(/\.d\.ts$/, '.ts')
    const names = exports.filter(([, declaration]) => declaration.file === file).map(([name]) => `\`${name}\``)
    return `- ${source.startsWith('models/') ? `[${basename(source)}](../../../${source})` : source}: ${names.join(', ')}`
  })
  return [`## ${title}`, summary, rows.join('\n')]
}

function renderPage({ title, file, summary }, body) {
  const blocks = [`# ${title}`, summary, NOTE, ...body].filter((block) => block !== '')
  return [`docs/reference/api/${file}`, `${blocks.join('\n\n')}\n`]
}

for (const library of libraries) addSections(library)
const supporting = {
  title: 'Supporting types',
  file: 'supporting-types.md',
  summary:
    'These are the options, results and other types that you meet in signatures, but cannot import by name. Types that only serve\n' +
    'inference, or whose members only Faultline uses, are left out.',
  exports: listSupportingTypes().map((type) => [type.name, type]),
}
addSections(supporting)
const models = {
  title: 'faultline/models/*',
  file: 'models.md',
  summary:
    'The protocols, variants, configurations, types and handlers of each model, by source file. The package includes these\n' +
    'sources, with their doc comments.',
}

/** The text of each page, by its path in the repository. */
export const apiPages = new Map([
  ...[...libraries, supporting].map((page) => renderPage(page, renderExports(page))),
  renderPage(models, entries.filter(({ isModel }) => isModel).flatMap(renderModel)),
])
