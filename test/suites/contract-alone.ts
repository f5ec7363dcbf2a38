/** Judges a variant by the contract of its suite alone. */
import { protocolChecker } from '../../explore/exhaustive/model/protocol-instance.js'
import { isSafety } from '../../kernel/base/property-kinds/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import { expectationIn } from '../../properties/internal.js'
import { propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { runAndRelease } from '../searches/release.js'

/** The safety properties of the contract that should hold in the configuration, and that a complete search refutes. */
export function brokenPromises(suite: Suite, protocol: object, config: string | object): string[] {
  const promised = propertiesFor(suite, config).filter(
    (each) => !each.lemma && isSafety(each) && expectationIn(suite, each, config).type === 'holds',
  )
  const options = { system: { config }, untilDecided: true }
  const { findings } = runAndRelease(protocolChecker(protocol as AnyProtocol, promised, options))
  return findings.flatMap(({ property, length }) => (length === undefined ? [] : property))
}
