/** Smaller configurations for shrinking: with a field decremented, or a client removed. */

/** One configuration for each of the given fields that is still above its least value. */
export const withOneLess =
  <Name extends string>(least: Readonly<Record<Name, number>>) =>
  <Config extends Record<NoInfer<Name>, number>>(config: Config): Config[] =>
    (Object.keys(least) as Name[])
      .filter((name) => config[name] > least[name])
      .map((name) => ({ ...config, [name]: config[name] - 1 }))

/** One configuration without each client, unless it is the only one. */
export const withOneClientLess = <Config extends { clients: readonly unknown[] }>(config: Config): Config[] =>
  config.clients.length > 1
    ? config.clients.map((_, i) => ({ ...config, clients: config.clients.toSpliced(i, 1) }))
    : []
