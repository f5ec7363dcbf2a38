/** Resolves protocol and variant names. */
import { relative } from 'node:path'
import { type AnyProtocol, protocolName } from '../../kernel/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { UsageError, unknownName } from '../platform/errors.js'
import { faultlineCommand } from '../platform/shell-command.js'
import type { Statements } from './statements.js'
import { unknownShippedProtocol } from './unknown-protocol.js'

/** Identifies a protocol across threads: by name in the catalogue, or by export name in a file. */
export interface ProtocolReference {
  readonly file: string | null
  /** Key of the suite: the protocol's name, or the export name in the file. */
  readonly suite: string
  readonly variant: string | null
  /** Present in the trial of a piece of advice: what the model is taken to state besides its own options. */
  readonly assuming?: Statements
}

/**
 * Finds a protocol by its name or its suite's key, or a planted bug by `protocol/variant` or by the variant alone. A
 * full protocol name (`specs/two-phase-commit`) takes precedence over `protocol/variant`.
 */
export function findByName(word: string, suites: ReadonlyMap<string, Suite>, file: string | null): ProtocolReference {
  const all = [...suites].flatMap(([suite, { protocol, variants }]) => [
    { suite, variant: null, protocol, names: [suite, protocolName(protocol)], short: protocol.variant },
    ...variants.map((bug) => {
      const variant = bug.protocol.variant!
      const names = [`${protocol.name}/${variant}`, `${suite}/${variant}`]
      return { suite, variant, protocol: bug.protocol, names, short: variant }
    }),
  ])
  // Suites can share a protocol, so the key of one may also be the protocol name of another.
  const named =
    all.find(({ suite, variant }) => variant === null && suite === word) ??
    all.find(({ names }) => names.includes(word)) ??
    findByShortName(word, all)
  if (named !== undefined) return { file, suite: named.suite, variant: named.variant }
  const slash = word.lastIndexOf('/')
  const owner = [...suites].find(([key, { protocol }]) => [key, protocol.name].includes(word.slice(0, slash)))
  // Throws an error that lists the protocol's variants.
  if (slash > 0 && owner) protocolIn(suites, { file, suite: owner[0], variant: word.slice(slash + 1) })
  const nameOf = ({ names }: (typeof all)[number]) => names[0]!
  if (file === null) throw unknownShippedProtocol(word, all.map(nameOf), [...suites.values()])
  throw unknownName('protocol', word, all.map(nameOf), { listedBy: `faultline list ${relative('.', file)}` })
}

/** Finds a variant by its short name. Throws `UsageError` if the name is ambiguous. */
function findByShortName<
  Known extends { readonly protocol: object; readonly names: readonly string[]; short: string | null },
>(word: string, all: readonly Known[]): Known | undefined {
  const [first, ...others] = all.filter(({ short }) => short === word)
  // A file may export a suite twice.
  if (others.every(({ protocol }) => protocol === first!.protocol)) return first
  const names = [first!, ...others].map((known) => known.names.at(-1))
  throw new UsageError(`expected one protocol, got ${word}, which is short for ${names.join(' and ')}`)
}

export const listCommand = ({ file, suite }: Pick<ProtocolReference, 'file' | 'suite'>): string =>
  `faultline list ${file === null ? suite : `${relative('.', file)}/${suite}`}`

export const runCommandOf = ({ file, suite }: Pick<ProtocolReference, 'file' | 'suite'>, config: string): string =>
  faultlineCommand('run', file === null ? suite : `${relative('.', file)}/${suite}`, '--config', config)

export function protocolIn(suites: ReadonlyMap<string, Suite>, reference: ProtocolReference): AnyProtocol {
  const { suite: key, variant } = reference
  const suite = suites.get(key)
  if (!suite) throw unknownName('protocol', key, [...suites.keys()])
  if (variant === null) return suite.protocol
  const found = suite.variants.find(({ protocol }) => protocol.variant === variant)
  if (!found)
    throw unknownName(
      'variant',
      variant,
      suite.variants.map(({ protocol }) => protocol.variant!),
      { where: `of ${key}`, listedBy: listCommand(reference) },
    )
  return found.protocol
}
