/** The types of a simulated program, inferred from the exports of its file. */
import type { Map as ImmutableMap, Set as ImmutableSet, List, MapOf, RecordOf } from 'immutable'
import type { RoleOf } from '../../kernel/index.js'
import type { WithTag } from '../../kernel/internal.js'
import type { PollRequest, PollResult } from './services/log/types.js'

declare const methodsOfService: unique symbol

/** A service that comes with Faultline: a pure role that programs call like one of their own. */
export interface ServiceRole<Methods, State> extends RoleOf<never, unknown, State> {
  readonly [methodsOfService]: Methods
}

declare const resultsByTable: unique symbol

/** A method whose result depends on its first argument, a key of `Results`. A generic method would lose that in `call`. */
export interface TableMethod<Results, Rest extends unknown[]> {
  (table: keyof Results & string, ...rest: Rest): Results[keyof Results]
  readonly [resultsByTable]: Results
}

declare const valuesByTopic: unique symbol

/** A poll, whose records have only the topics that it names. */
export interface PollMethod<Topics> {
  (request: PollRequest<Topics>): PollResult<Topics>
  readonly [valuesByTopic]: Topics
}

type PolledTopic<Request> = Request extends { readonly topics: readonly (infer Topic)[] } ? Topic : never
type Method = (...args: never[]) => unknown
type Fields<T, Tag extends string> = T extends unknown ? Omit<T, Tag> : never
/** An object argument, which may be left out if it has no required field. */
type FieldArguments<T> = Record<never, never> extends T ? [fields?: T] : [fields: T]

/** The methods that `call` reaches at a role: an export of the program, a service or a pure role. */
type CallsOf<Role> =
  Role extends ServiceRole<infer Methods, unknown>
    ? Methods
    : Role extends (context: never) => infer Methods
      ? Awaited<Methods>
      : Role extends RoleOf<readonly [unknown, unknown, unknown, infer Operation extends { f: string }], never, unknown>
        ? { [F in Operation['f']]: (...fields: FieldArguments<Fields<WithTag<Operation, 'f', F>, 'f'>>) => unknown }
        : never

/** The methods that `send` reaches. At a pure role, these are its messages. */
type SendsOf<Role> = Role extends ServiceRole<unknown, unknown> | Method
  ? CallsOf<Role>
  : Role extends RoleOf<readonly [unknown, infer Message extends { type: string }, unknown, unknown], never, unknown>
    ? { [T in Message['type']]: (...fields: FieldArguments<Fields<WithTag<Message, 'type', T>, 'type'>>) => unknown }
    : never

/** A single node has the name of its role; several are numbered from 1. */
type NodeOf<Role> = Role extends string ? Role | `${Role}${number}` : never
type RoleAt<Roles, Node> = Node extends keyof Roles
  ? Roles[Node]
  : { [Role in keyof Roles]: Node extends NodeOf<Role> ? Roles[Role] : never }[keyof Roles]
type MethodName<Methods> = keyof Methods & string
type ArgumentsOf<M> = M extends (...args: infer Args) => unknown ? Args : never
/** `call` infers `Given` only where the result needs it. Other methods keep their parameters, which rejects unknown fields. */
type CallArguments<M, Given extends unknown[]> = M extends { readonly [resultsByTable]: unknown }
  ? Given
  : M extends { readonly [valuesByTopic]: unknown }
    ? Given
    : ArgumentsOf<M>
type ResultOf<M, Given extends unknown[]> = M extends { readonly [resultsByTable]: infer Results }
  ? Results[Given[0] & keyof Results]
  : M extends { readonly [valuesByTopic]: infer Topics }
    ? PollResult<Pick<Topics, PolledTopic<Given[0]> & keyof Topics>>
    : M extends (...args: never[]) => infer Result
      ? Awaited<Result>
      : never

export type UntypedRoles = Record<string, (context: never) => Record<string, (...args: unknown[]) => unknown>>

/**
 * The argument of a role. `Roles` has an entry for each role that it may call:
 *
 *     type Context = RoleContext<typeof import('./saga.js') & { kv: KeyValueStore<string> }, { fixed: boolean }>
 */
export interface RoleContext<
  Roles = UntypedRoles,
  Config = Record<string, unknown>,
  Disk = Record<string, unknown>,
  Show = Record<string, unknown>,
> {
  /** The name of this node. */
  readonly self: string
  /** The names of all nodes, by role. */
  readonly nodes: { readonly [Role in keyof Roles]: readonly NodeOf<Role>[] }
  readonly config: Config
  /** An object that survives a crash. It is empty at the first start. */
  readonly disk: Disk
  /** An object that properties and traces can read. A crash clears it. */
  readonly show: Show
  /** Calls a method of a node. The promise stays pending for as long as no reply arrives. */
  readonly call: <
    Node extends NodeOf<keyof Roles>,
    Name extends MethodName<CallsOf<RoleAt<Roles, Node>>>,
    const Given extends ArgumentsOf<CallsOf<RoleAt<Roles, Node>>[Name]>,
  >(
    node: Node,
    method: Name,
    ...args: CallArguments<CallsOf<RoleAt<Roles, Node>>[Name], Given>
  ) => Promise<ResultOf<CallsOf<RoleAt<Roles, Node>>[Name], Given>>
  /** Calls a method of a node without a reply. */
  readonly send: <Node extends NodeOf<keyof Roles>, Name extends MethodName<SendsOf<RoleAt<Roles, Node>>>>(
    node: Node,
    method: Name,
    ...args: ArgumentsOf<SendsOf<RoleAt<Roles, Node>>[Name]>
  ) => void
  /**
   * Returns one of the options, and the search tries each. Traces show the label and the option:
   *
   *     const size = choose('batch size', [1, 2, 3])
   */
  readonly choose: <const Option>(label: string, options: readonly Option[]) => Option
}

/** A program's value as properties read it: with Immutable collections, `null` for `undefined`, and text for a Date. */
export type FrozenValue<T> = unknown extends T
  ? unknown
  : T extends undefined
    ? null
    : T extends Date | Error | bigint
      ? string
      : T extends ReadonlyMap<infer Key, infer Value>
        ? ImmutableMap<FrozenValue<Key>, FrozenValue<Value>>
        : T extends ReadonlySet<infer Item>
          ? ImmutableSet<FrozenValue<Item>>
          : T extends readonly (infer Item)[]
            ? List<FrozenValue<Item>>
            : T extends ArrayBuffer | ArrayBufferView
              ? List<number>
              : T extends object
                ? string extends keyof T
                  ? ImmutableMap<string, FrozenValue<T[keyof T]>>
                  : MapOf<{ [Key in keyof T]: FrozenValue<T[Key]> }>
                : T

type ContextPart<Role, Part extends string> = Role extends (context: infer Context) => unknown
  ? [Context] extends [never]
    ? Record<string, unknown>
    : Context extends { readonly [Name in Part]: infer Value }
      ? Value
      : Record<string, unknown>
  : Record<string, unknown>

/** The state of a node that runs the export `Role`, as properties read it. */
export type ProgramNodeState<Role> = RecordOf<{
  disk: FrozenValue<ContextPart<Role, 'disk'>>
  show: FrozenValue<ContextPart<Role, 'show'>>
  /** The first uncaught error since the node started, with its source line. */
  uncaught: string | null
}>

/** An operation passes its `key`, if it has one, and then its `value`. */
type OperationFor<F, Args> =
  | ([] extends Args ? { readonly f: F; readonly key?: never; readonly value?: never } : never)
  | (Args extends [(infer Only)?, ...unknown[]]
      ? [Only] extends Args
        ?
            | { readonly f: F; readonly key?: never; readonly value: Only }
            | { readonly f: F; readonly key: Only; readonly value?: never }
        : never
      : never)
  | (Args extends [(infer Key)?, (infer Value)?, ...unknown[]]
      ? [Key, Value] extends Args
        ? { readonly f: F; readonly key: Key; readonly value: Value }
        : never
      : never)

/** The operations that clients may invoke at these roles. */
export type OperationAt<Roles> = {
  [Role in keyof Roles]: Roles[Role] extends Method
    ? { [F in MethodName<CallsOf<Roles[Role]>>]: OperationFor<F, ArgumentsOf<CallsOf<Roles[Role]>[F]>> }[MethodName<
        CallsOf<Roles[Role]>
      >]
    : Roles[Role] extends ServiceRole<unknown, unknown>
      ? never
      : Roles[Role] extends RoleOf<readonly [unknown, unknown, unknown, infer Operation], never, unknown>
        ? Operation
        : never
}[keyof Roles]

declare const exportsOfFile: unique symbol

/**
 * The URL of a program, with the type of its exports:
 *
 *     const file: ProgramFile<typeof import('./saga.js')> = new URL('saga.ts', import.meta.url)
 */
export interface ProgramFile<Exports> {
  readonly href: string
  readonly [exportsOfFile]?: Exports
}

/**
 * The path of a program, with the type of its exports. A relative path starts at the file that calls `simulation`.
 *
 *     const file: ProgramPath<typeof import('./saga.js')> = 'saga.ts'
 */
export type ProgramPath<Exports> = string & { readonly [exportsOfFile]?: Exports }
