/** The Dynamo store with bugs planted, one entry replaced in each. */

import { Set } from 'immutable'
import { dynamoStore } from './model.js'
import { historyOf, unionOf, type Version } from './versions.js'
import { homes, next, send, variant } from './vocabulary.js'

/** Fallback nodes acknowledge hints without persisting them. */
export const hintsInMemory = variant(dynamoStore, 'hints-in-memory', { node: { durable: ['versions', 'epoch'] } })

/** As in the paper, a version supersedes all earlier ones from its coordinator, even those its writer never read. */
export const nodeCounters = variant(dynamoStore, 'node-counters', {
  rules: { past: (context, coordinator, number) => context.set(coordinator, number - 1) },
})

/** An application picks one sibling as the cart instead of merging them. */
export const oneSibling = variant(dynamoStore, 'one-sibling', {
  rules: {
    reconcile: (versions) => {
      const [first] = [...versions].sort((a, b) => (nameOf(a) < nameOf(b) ? 1 : -1))
      return first?.items ?? unionOf(versions)
    },
  },
})

const nameOf = ({ number, by }: Version): string => `${number} ${by}`

/** An application writes without a causal context. */
export const noContext = variant(dynamoStore, 'no-context', {
  rules: { context: (known) => known.clear() },
})

/** A fallback node deletes a hint on sending it, before it is acknowledged. */
export const hintDeletedWhenSent = variant(dynamoStore, 'hint-deleted-when-sent', {
  node: {
    timeout: {
      'hand-off': (state, context) =>
        next(
          state.set('hints', state.hints.clear()),
          ...homes(context).flatMap((to) => {
            const versions = state.hints.get(to)
            return versions === undefined ? [] : [send(to, { type: 'hand-off', versions: Set(versions) })]
          }),
        ),
    },
  },
})

/** A node numbers its versions under its own name, and so starts again at 1 after it has lost its disk (basho/riak_kv#1094). */
export const noEpochs = variant(dynamoStore, 'no-epochs', { rules: { actor: (_state, _unused, self) => self } })

/** A node resumes an epoch that it finds in its copy, although that may be an old copy from another node (basho/riak_kv#1643). */
export const epochFromCopy = variant(dynamoStore, 'epoch-from-copy', {
  rules: {
    actor: ({ epoch, versions }, unused, self) =>
      epoch ??
      historyOf(versions)
        .keySeq()
        .filter((actor) => actor.startsWith(`${self}/`))
        .max() ??
      unused,
  },
})
