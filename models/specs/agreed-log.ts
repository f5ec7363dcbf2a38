/**
 * The abstract specification of consensus on a log: there is one log, and entries are only appended to it.
 * Source: the TLA+ module Log, in github.com/will62794/raft-by-refinement.
 * Faithful: any value may be chosen for a free position, and a chosen value never changes.
 * Left out: gaps, and choosing several positions in one step.
 * Assumes: an entry has a term, as in Raft. It is one that has begun, and no older than that of the previous entry. A
 * protocol whose entries have no terms stays in term 0.
 */
import { List, Record } from 'immutable'
import { anyValue, range, variables } from '../../kernel/machine/index.js'

export const AgreedEntry = Record({ command: '', term: 0 })
export type AgreedEntry = ReturnType<typeof AgreedEntry>

interface Config {
  commands: readonly string[]
  /** The limits of a search of this machine. They do not restrict a model that refines it. */
  termMax: number
  lengthMax: number
}

const { machine, forSome } = variables((_: Config) => ({
  term: anyValue<number>(),
  log: anyValue<List<AgreedEntry>>(),
}))

export const agreedLogSpec = machine({
  name: 'specs/agreed-log',
  source: 'Log.tla in github.com/will62794/raft-by-refinement',
  configs: { register: { commands: ['no-op', 'read', 'write'], termMax: 2, lengthMax: 2 } },
  init: () => ({ term: 0, log: List<AgreedEntry>() }),
  actions: ({ commands }) => ({
    BeginTerm: ({ term }) => ({ term: term + 1 }),
    Append: forSome(
      commands,
      (command) =>
        ({ term: latest, log }) =>
          range(log.last()?.term ?? 0, latest).map((term) => ({ log: log.push(AgreedEntry({ command, term })) })),
    ),
  }),
  constraint:
    ({ termMax, lengthMax }) =>
    ({ term, log }) =>
      term <= termMax && log.size <= lengthMax,
})
