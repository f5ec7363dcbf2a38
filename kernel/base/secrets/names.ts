/** The names that protocols give to nodes, messages and timers. No report masks them, even if a secret is spelled the same. */
import { onReload } from '../reload.js'

const names = new Set<string>()
onReload(() => names.clear())

export const protocolNames: ReadonlySet<string> = names

/** Labels with arguments, such as `GET /reset/<token>`, are not names, and are ignored. */
export function rememberProtocolNames(given: readonly string[]): void {
  for (const name of given) if (/^[\w.-]+$/.test(name)) names.add(name)
}
