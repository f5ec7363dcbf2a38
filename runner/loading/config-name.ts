/** Names the configuration of a target, for reports and for the files of its traces. */
import { textOrJson } from '../../kernel/base/index.js'
import type { Target } from './targets.js'

type NamedTarget = Pick<Target, 'config' | 'exhaustive' | 'isWorld' | 'raised'>

export function configName({ config, exhaustive, isWorld, raised }: NamedTarget): string {
  if (raised !== undefined) return `${textOrJson(raised.config)} with raised bounds`
  return exhaustive?.name ?? (isWorld ? 'generated world' : textOrJson(config))
}
