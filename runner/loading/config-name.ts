/** Names the configuration of a target, for reports and for the files of its traces. */
import { textOrJson } from '../../kernel/base/index.js'

/** The fields of a `Target` that decide its name. */
interface NamedTarget {
  readonly config: string | object
  readonly exhaustive?: { readonly name: string }
  readonly isWorld?: boolean
  readonly raised?: { readonly config: string | object }
}

export function configName({ config, exhaustive, isWorld, raised }: NamedTarget): string {
  if (raised !== undefined) return `${textOrJson(raised.config)} with raised bounds`
  return exhaustive?.name ?? (isWorld ? 'generated world' : textOrJson(config))
}
