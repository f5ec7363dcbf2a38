/** The `vocabulary` that constructs protocols and their variants. */

import { announce } from '../base/index.js'
import { expectNoTimes } from '../guards/config-times.js'
import { installGuards } from '../guards/run-guarded.js'
import { Declaration } from '../user-code/source/declaration.js'
import type { GivenFields } from '../vocabulary/fields.js'
import { exposeProtocol, type OriginalProtocol, type ReuseWords, reuseWords } from '../vocabulary/original.js'
import {
  type ConfigOf,
  type Context,
  type Effect,
  type EffectWords,
  type ErasedRole,
  effectWords,
  type Role,
  type RoleDefinition,
  type RoleOf,
  type Roles,
  type Transition,
  type VocabularyShape,
} from '../vocabulary/vocabulary.js'
import { noteAddedTimers } from './changes/index.js'
import type { AnyOf, AnyProtocol, ErasedProtocol, Protocol, ProtocolDefinition, Request } from './protocol.js'
import { checkProtocol, ROLE_OPTIONS, warnOfReplacedDurable } from './protocol-options.js'
import { markExtended, registerRoles, registerVariant } from './provenance.js'
import { checkAdditions, patchProtocol, withAdditions } from './variant.js'
import type { Additions, ExtendedRoles, ExtendedVocabulary, VariantPatch } from './variant-types.js'

/**
 * The compiler first checks a call without the functions whose parameters it must infer. If `init` is one, `S` is still
 * `unknown`, and a named handler would fail and end the inference. This type passes that first check, and no later one.
 */
type WhileInferring<V extends VocabularyShape, S> = unknown extends S ? { init: (context: Context<V>) => never } : never

export interface Words<V extends VocabularyShape> extends EffectWords<V>, ReuseWords<V> {
  /**
   * Defines how the nodes of one role behave: a table from events to pure handlers. The state's type is that of `init`.
   *
   *     const server = role({
   *       init: () => Server(),
   *       receive: { ping: (state, { from }) => next(state, send(from, { type: 'pong' })) },
   *     })
   */
  role: <S>(definition: RoleDefinition<V, S> | WhileInferring<V, S>) => Role<V, S>
  /**
   * Derives a role from one of another protocol, by adding or overriding handlers. Any other option, such as `durable`,
   * replaces that of the base.
   *
   *     extend(twoPhaseCommit.definition.roles.participant, {
   *       receive: { inspect: (state, { from }) => next(state, send(from, { type: 'report', decision: state.decision
   * })) },
   *     })
   */
  extend: <S>(base: RoleOf<unknown, never, S>, more: Partial<RoleDefinition<V, S>>) => Role<V, S>
  /**
   * Assembles a protocol from roles, node counts, configurations, clients and faults.
   * @throws ModelError if the name is not lower-case words joined by hyphens, or there is no configuration
   */
  protocol: <R extends Roles<V>, O = Record<never, never>>(
    definition: ProtocolDefinition<V, R, O, GivenFields<ConfigOf<V>>, Request<V> | AnyOf<Request<V>>>,
  ) => Protocol<V, R, O>
  /**
   * The protocol with some entries replaced: rules, and the handlers, `init`, `durable`, `buffered`, `durableSends`, `recover` or
   * `obsolete` of its roles. For new state fields, messages and timers, see `vocabularyOf`.
   *
   *     variant(store, 'in-memory', { server: { durable: [] } })
   *
   * A patch that is a function receives the base's handlers and rules:
   *
   *     variant(store, 'amnesia', (original) => ({ server: { recover: (_, context) => original.server.init(context) } }))
   * @throws ModelError for an unknown entry, and for a patch that replaces nothing
   */
  variant: <R extends Roles<V>, O>(
    base: Protocol<V, R, O, GivenFields<ConfigOf<V>>>,
    name: string,
    patch: VariantPatch<V, R> | ((original: OriginalProtocol<V, R>) => VariantPatch<V, R>),
  ) => Protocol<V, R, O>
}

/** The constructors of a protocol with the vocabulary `V` and the roles `R`, which additions extend to `W` and `X`. */
export interface ExtendedWords<
  V extends VocabularyShape,
  R extends Roles<V>,
  O,
  W extends VocabularyShape,
  X extends Roles<W>,
> extends Omit<Words<W>, 'next' | 'variant'> {
  /** The result of a handler: the node's next state, and effects, which may come from the helpers of the base. */
  next: <S>(state: S, ...effects: readonly (Effect<W> | Effect<V>)[]) => Transition<S>
  /** The protocol with the additions, and with the entries of the patch. */
  variant: (
    base: Protocol<V, R, O> | Protocol<W, X, O>,
    name: string,
    patch: VariantPatch<W, X, R> | ((original: OriginalProtocol<W, X>) => VariantPatch<W, X, R>),
  ) => Protocol<W, X, O>
}

/**
 * Returns the constructors for a protocol, typed by its declared roles, messages, timers and operations:
 *
 *     interface Echo { role: 'client' | 'server'; message: { type: 'ping' } | { type: 'pong' } }
 *     const { role, next, send, protocol } = vocabulary<Echo>()
 */
export function vocabulary<V extends VocabularyShape>(): Words<V> {
  return createWords<V>({})
}

function createWords<V extends VocabularyShape>(additions: Additions): Words<V> {
  installGuards()
  const words: Words<V> = {
    ...effectWords<V>(),
    ...reuseWords<V>(),
    role: (definition) =>
      new Declaration(words.role)
        .checkOptions('role', definition, ROLE_OPTIONS)
        .attachTo({ definition: definition as ErasedRole }),
    extend: (base, more) => {
      const { definition } = base
      const declaration = new Declaration(words.extend, base).checkOptions('extend', more, ROLE_OPTIONS)
      const { invoke, receive, timeout, durable } = more as Partial<ErasedRole>
      warnOfReplacedDurable('extend', declaration, definition.durable ?? [], durable ?? [])
      const tables = {
        invoke: { ...definition.invoke, ...invoke },
        receive: { ...definition.receive, ...receive },
        timeout: { ...definition.timeout, ...timeout },
      }
      return markExtended(
        declaration.attachTo({ definition: { ...definition, ...(more as Partial<ErasedRole>), ...tables } }),
        base,
      )
    },
    protocol: (definition) => {
      const declaration = new Declaration(words.protocol)
      checkProtocol(definition as unknown as ErasedProtocol, declaration)
      expectNoTimes(definition.name, { configs: definition.configs, fields: definition.fields })
      registerRoles(definition as unknown as ErasedProtocol)
      return declaration.attachTo({ name: definition.name, variant: null, definition: definition as never })
    },
    variant: (base, name, given) => {
      const location = `${base.name}/${name}`
      const extended = withAdditions(location, base.definition as unknown as ErasedProtocol, additions)
      const patch = typeof given === 'function' ? given(exposeProtocol(extended) as never) : given
      const definition = patchProtocol(location, extended, patch, additions)
      expectNoTimes(location, { configs: definition.configs, fields: definition.fields })
      noteAddedTimers(definition, extended, 'variant')
      const declaration = new Declaration(words.variant, base)
      for (const [role, { definition: patched }] of Object.entries(definition.roles))
        if (patched.addFields !== undefined)
          warnOfReplacedDurable(
            'variant',
            declaration,
            extended.roles[role]!.definition.durable ?? [],
            patched.durable ?? [],
          )
      const made = declaration.attachTo({
        name: base.name,
        variant: name,
        definition: definition as never,
      })
      registerVariant(made as unknown as AnyProtocol, base as unknown as AnyProtocol)
      return announce('variant', words.variant, made)
    },
  }
  return words
}

/**
 * Returns the constructors of an existing protocol, for variants that add state fields, messages or timers:
 *
 *     const { variant, next, send, setTimer } = vocabularyOf(twoPhaseCommit, {
 *       state: { coordinator: { acked: Set<NodeId>() } },
 *       messages: { ack: {} },
 *       timers: { resend: {} },
 *     })
 * @throws ModelError for an unknown option or role
 */
export function vocabularyOf<V extends VocabularyShape, R extends Roles<V>, O, A extends Additions<V['role']>>(
  base: Protocol<V, R, O>,
  additions: A,
): ExtendedWords<V, R, O, ExtendedVocabulary<V, A>, ExtendedRoles<V, R, A>>
/**
 * Returns the constructors of an existing protocol, for variants: `const { next, variant } =
 * vocabularyOf(quorumStore)`.
 */
export function vocabularyOf<V extends VocabularyShape, R extends Roles<V>, O>(base: Protocol<V, R, O>): Words<V>
export function vocabularyOf(base: object, additions?: Additions): object {
  // `protocols.map(vocabularyOf)` passes an index.
  if (typeof additions !== 'object') return vocabulary()
  checkAdditions((base as AnyProtocol).definition, additions)
  return createWords(additions)
}
