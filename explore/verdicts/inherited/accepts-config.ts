/**
 * Tells whether a base can run in a configuration of a changed model. The change may have added fields, or allowed new
 * values for existing ones, and a comparison must not give the base a value for which it was not written.
 */
import { type AnyProtocol, catchModelError, configWith, ModelError } from '../../../kernel/index.js'

/** Whether the protocol allows these values of its own fields. Other fields do not matter to it. */
export function acceptsConfig({ name, definition }: AnyProtocol, config: object): boolean {
  const known = Object.entries(config).filter(([field]) => Object.hasOwn(definition.fields ?? {}, field))
  return !(catchModelError(() => configWith(name, definition, Object.fromEntries(known))) instanceof ModelError)
}
