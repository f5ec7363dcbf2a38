/** The options of `simulation`, and the type of the protocol that it returns. */

import type {
  Bounds,
  Clock,
  Faults,
  Fields,
  Json,
  Network,
  NodeId,
  Observation,
  Observer,
  Protocol,
  RoleOf,
  Simpler,
  StatesOf,
} from '../../kernel/index.js'
import type { BeforeStep } from './http/before.js'
import type { HttpOperation } from './http/request.js'
import type { OperationAt, ProgramFile, ProgramNodeState, ProgramPath } from './types.js'

type PerConfig<Config, T> = T | ((config: Config) => T)
type ExportOf<Exports, Name> = Name extends keyof Exports ? Exports[Name] : unknown

export interface SimulationClock extends Clock {
  /** The length of a tick, in milliseconds. Default: 1,000. */
  readonly tickMs?: number
}

interface SimulatedVocabulary<Names extends string, Config extends object> {
  role: Names
  /** Calls have their arguments in `$args`; replies have the type `reply`. */
  message: { readonly type: string; readonly [field: string]: unknown }
  timer: string
  operation: { readonly f: string; readonly key?: Json; readonly value?: Json }
  config: Config
}

type SimulatedRoles<Exports, Names extends string, Pure> = {
  readonly [Name in Names | (keyof Pure & string)]: RoleOf<
    never,
    unknown,
    Name extends keyof Pure ? StatesOf<Pure>[Name] : ProgramNodeState<ExportOf<Exports, Name>>
  >
}

export type SimulatedProtocol<Exports, Cluster, Config extends object, Pure, Observers> = Protocol<
  SimulatedVocabulary<(keyof Cluster | keyof Pure) & string, Config>,
  SimulatedRoles<Exports, keyof Cluster & string, Pure>,
  Observers
>

export interface SimulationSettings<Exports, Cluster, Config extends object, Pure, Observers> {
  /** Lower-case words joined by hyphens. */
  readonly name: string
  /**
   * The program: a module with one exported function for each role. A relative path starts at the calling file. Not needed
   * if all roles are in `roles`.
   */
  readonly file?: ProgramFile<Exports> | ProgramPath<Exports> | string
  /** The only configuration. Default: `{}`. */
  readonly config?: Config
  /** Named configurations, in place of `config`; the first is the default. */
  readonly configs?: Readonly<Record<string, Config>>
  /** The number of nodes of each role. A role in `roles` that is left out has one. */
  readonly cluster?: PerConfig<NoInfer<Config>, Cluster>
  /** Roles of the program that never crash. Their states merge where their memory is equal. */
  readonly services?: readonly NoInfer<(keyof Cluster | keyof Pure) & string>[]
  /** Roles that are not in the program: web services, servers, the services of this package, and pure roles. */
  readonly roles?: Pure
  /**
   * Requests and SQL that run once, in this order, after the start-up and without faults. Every client can use the values
   * that they save. If one fails, the result is `unknown`.
   */
  readonly before?: PerConfig<NoInfer<Config>, readonly BeforeStep[]>
  /** One list of operations for each client. `f` names a method; `request` makes an HTTP request. Default: no clients. */
  readonly workload?: PerConfig<
    NoInfer<Config>,
    readonly (readonly (NoInfer<OperationAt<Exports> | OperationAt<Pure> | HttpOperation> & {
      readonly at?: NodeId | readonly NodeId[]
    })[])[]
  >
  readonly faults?: PerConfig<NoInfer<Config>, Faults>
  readonly bounds?: PerConfig<NoInfer<Config>, Bounds>
  /** Makes the clocks and timers of the nodes follow discrete time. Default: timers fire after any delay. */
  readonly clock?: PerConfig<NoInfer<Config>, SimulationClock>
  readonly network?: Network
  /** The roles or nodes that outside names stand for, as in `{ 'api.stripe.com': 'psp', 'localhost:3001': 'loans' }`. */
  readonly hosts?: Readonly<Record<string, string>>
  /** Replacements for imports: a package name, or a path from the folder of the program. */
  readonly alias?: Readonly<Record<string, string>>
  /** The variables of `process.env`, which is otherwise empty. With this option, a file such as `.env` counts as absent. */
  readonly env?: Readonly<Record<string, string | undefined>>
  /** Evaluates the program's modules once for all nodes. Faster, but they must then hold no state. */
  readonly sharedModules?: boolean
  /**
   * Turns off a property that is checked by default. With `programmingErrors: false`, a `TypeError` or `ReferenceError`
   * that the engine raises in a method only rejects the call, and a statement that fails on a real server only
   * gets a warning.
   */
  readonly checks?: {
    readonly hangs?: boolean
    readonly uncaught?: boolean
    readonly programmingErrors?: boolean
    /** The operations and HTTP routes, such as `'POST /orders/:id'`, that need not succeed. Any other makes a pass `unknown`. */
    readonly expectedFailures?: PerConfig<NoInfer<Config>, readonly string[]>
  }
  /** Timers count as idle if they change nothing in this many firings. Default: 10. */
  readonly idleRounds?: number
  /** The default budgets of `check` are those of a pure protocol divided by this number. Default: 20. */
  readonly stepCost?: number
  /**
   * Whether connections open in a later step, and the timers of pools and idle connections may fire at any step. Both
   * multiply the states. Default: false.
   */
  readonly driverTimers?: boolean
  /** The rules that pure roles read from their context. */
  readonly rules?: object
  readonly observers?: {
    readonly [Name in keyof Observers]: Observer<
      NoInfer<Config>,
      NoInfer<
        Observation<
          SimulatedVocabulary<keyof Cluster & string, Config>,
          SimulatedRoles<Exports, keyof Cluster & string, Pure>
        >
      >,
      Observers[Name]
    >
  }
  readonly fields?: Fields<NoInfer<Config>>
  readonly conflict?: (config: NoInfer<Config>) => string | undefined
  readonly simpler?: Simpler<NoInfer<Config>>
  readonly source?: string
}

/** The options of a simulation that has a program. */
export interface SimulationOptions<Exports, Cluster, Config extends object, Pure, Observers>
  extends SimulationSettings<Exports, Cluster, Config, Pure, Observers> {
  readonly file: ProgramFile<Exports> | ProgramPath<Exports> | string
  readonly cluster: PerConfig<NoInfer<Config>, Cluster>
}
