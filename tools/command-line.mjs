// Prints docs/reference/command-line.md, with its section "Commands" generated from their declarations.
import { readFileSync } from 'node:fs'
import { COMMAND_GROUPS, commandNameOf, listFlags } from '../dist/cli/program.js'

const commands = Object.values(COMMAND_GROUPS)
  .flat()
  .filter(({ run }) => run !== undefined)
const code = (text) => `\`${text}\``
/** A bar ends a cell even inside a code span, unless it is escaped. */
const row = (...cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`
const markCode = (text) => text.replace(/--[a-z-]+|\{.*\}|local\[\*\]/g, code)

/** A link is named after its section, or after its page if it has none. */
function describe(text, see) {
  if (see === undefined) return markCode(text)
  const [, page, section] = /([\w-]+)\.md(?:#(.+))?/.exec(see)
  return `${markCode(text)} ([${(section ?? page).replaceAll('-', ' ')}](../${see}))`
}

/** Returns the first command in which the flag has the same syntax and meaning. Only that command describes it. */
const ownerOf = ({ syntax, help }) =>
  commands.find((command) => listFlags(command).some((flag) => flag.syntax === syntax && flag.help === help))

function flagTable(flags) {
  const rows = flags.map(({ syntax, help, declared }) => row(code(syntax), describe(help, declared.see)))
  return [row('flag', 'meaning'), '|---|---|', ...rows].join('\n')
}

function sharedFlags(flags, owner) {
  const name = commandNameOf(owner)
  const names = flags.map(({ syntax }) => code(syntax.split(' ')[0]))
  return `As in [${code(name)}](#${name.replaceAll(' ', '-')}): ${names.join(', ')}.`
}

function section(command) {
  const flags = listFlags(command)
  const flagsOf = (owner) => flags.filter((flag) => ownerOf(flag) === owner)
  const lists = [...new Set([command, ...commands])]
    .filter((owner) => flagsOf(owner).length > 0)
    .map((owner) => (owner === command ? flagTable(flagsOf(owner)) : sharedFlags(flagsOf(owner), owner)))
  const purpose = `${code(command.usage)}: ${describe(command.summary, command.see)}.`
  return [`### ${code(commandNameOf(command))}`, purpose, ...lists].join('\n\n')
}

const page = readFileSync(new URL('../docs/reference/command-line.md', import.meta.url), 'utf8')
const [before, after] = page.split(/^## Commands\n[\s\S]*?(?=^## )/m)
process.stdout.write(`${before}## Commands\n\n${commands.map(section).join('\n\n')}\n\n${after}`)
