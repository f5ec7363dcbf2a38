/** Runs a property as a user's test does, but returns the outcome instead of throwing. */
import * as fc from 'fast-check'

export async function runDetails<Ts>(
  property: fc.Property<Ts>,
  parameters: fc.Parameters<Ts> = {},
): Promise<fc.RunDetails<Ts>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<Ts>>()
  await fc.assert(property, {
    ...parameters,
    noDefaultPlugins: true,
    plugins: [() => ({ onAllRunsComplete: resolve })],
  })
  return promise
}
