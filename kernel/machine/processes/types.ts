/** The types of processes, which make a misspelt label, id or local fail to compile. */
import type { Each, EachByKey, Next, Reading } from '../domains.js'

declare const known: unique symbol

/** What `sequence` returns. */
export interface SequentialProcess<Locals = object, Id = unknown, Label = string> {
  readonly [known]: { readonly locals: Locals; readonly id: Id; readonly label: Label }
}

/** `at` as a step reads it: the label of the step that each process takes next. */
interface Positions<Id, Label> {
  /** Of a process of another kind, given by the result of its `sequence`, and by its id if that has `for`. */
  of<OtherLabel>(process: SequentialProcess<object, never, OtherLabel>): OtherLabel | 'done'
  of<OtherId, OtherLabel>(
    process: SequentialProcess<object, OtherId, OtherLabel>,
    id: NoInfer<OtherId>,
  ): OtherLabel | 'done'
  /** Of a process of the same kind. */
  get(id: Id): Label | 'done'
  /** Of any process, with its labels as the type argument. The compiler cannot infer two sequences that name each other. */
  get<OtherLabel extends string = never>(
    id: [OtherLabel] extends [never] ? never : unknown,
  ): NoInfer<OtherLabel> | 'done'
}

type StepState<V, Locals, Id, Label> = Reading<V> &
  Readonly<Locals> & { readonly self: Id; readonly at: Positions<Id, Label> }

/** The compiler types a step without parameters before it knows the locals, and would otherwise widen the literals in its result. */
type AssignedLocals<Locals> = object extends Locals
  ? Readonly<Record<string, '' | 0 | true | NonNullable<unknown> | null | undefined>>
  : Partial<Locals>

type StepOutcome<V, Locals, Target> = Next<V> &
  AssignedLocals<Locals> & { readonly goto?: Target | 'start' | 'done' | undefined }

/** An action that also reads and assigns the locals of its process. `Target` is what its `goto` may name. */
type ProcessStep<V, Locals, Id, Label, Target = Label> = (
  state: StepState<V, Locals, Id, Label>,
) => false | StepOutcome<V, Locals, Target> | readonly StepOutcome<V, Locals, Target>[]

/** The compiler types a call such as `KEYS.map(…)` before the process around it, whose labels are then `never`. */
type IfKnown<Label, T, Default> = [Label] extends [never] ? Default : T

type InnerStep<V, Locals, Id, Label> = ProcessStep<
  V,
  IfKnown<Label, Locals, object>,
  IfKnown<Label, Id, unknown>,
  IfKnown<Label, Label, string>,
  string
>

/** Groups of steps that take the place of one step, in order. Each group has its own labels. */
export type StepBlock<V, Locals, Id, Label = string> = readonly {
  readonly [label: string]: InnerStep<V, Locals, Id, Label> | StepBlock<V, Locals, Id, Label>
}[]

export interface SequenceDefinition<V, Locals, Id, Label extends string> {
  /** One process runs for each of these ids. Default: a single process, whose id is its name. */
  readonly for?: readonly Id[]
  /** The initial values of the variables that each process has to itself. A function of its id may return a list to choose from. */
  readonly locals?: Locals | ((self: NoInfer<Id>) => Locals | readonly Locals[])
  /** By label. Without `goto`, the next step follows, and after the last one the process is `done`. */
  readonly steps: {
    readonly [_ in Label]:
      | ProcessStep<V, NoInfer<Locals>, NoInfer<Id>, NoInfer<Label>>
      | StepBlock<V, NoInfer<Locals>, NoInfer<Id>, NoInfer<Label>>
  }
  /** These may happen before any step, and are not fair. They reset the locals, and go to `start` unless they return `goto`. */
  readonly faults?: Readonly<Record<string, ProcessStep<V, NoInfer<Locals>, NoInfer<Id>, NoInfer<Label>>>>
  /**
   * The steps at which it may wait forever, always or in the states that a function accepts. Waiting anywhere else, while nothing but a
   * fault can change the state, is a deadlock. This replaces the default, which is its first step.
   */
  readonly mayWait?: {
    readonly [_ in NoInfer<Label>]?:
      | boolean
      | ((state: StepState<V, NoInfer<Locals>, NoInfer<Id>, NoInfer<Label>>) => boolean)
      | undefined
  }
}

/** The names that some outcome of these steps assigns, as far as they are written out. */
type AssignedBy<T> = T extends (state: never) => infer Result
  ? KeysOfOutcome<Result>
  : T extends readonly (infer Group)[]
    ? AssignedByGroup<Group>
    : never
/** A block of the type `Steps` has no known labels, and is recursive. */
type AssignedByGroup<Group> = Group extends unknown
  ? string extends keyof Group
    ? never
    : AssignedBy<Group[keyof Group]>
  : never
type KeysOfOutcome<T> = T extends readonly (infer Outcome)[] ? KeysOfOutcome<Outcome> : WrittenKeys<T>

type WrittenKeys<T> = T extends object ? (string extends keyof T ? never : keyof T) : never

/** The compiler's error quotes the reason and the names. */
type Refusing<Names, Reason extends string> = [Names] extends [never] ? unknown : { readonly [_ in Reason]: Names }

/** The compiler allows surplus keys in the result of a function, so they are looked for in the definition as it is `Written`. */
export type WithoutUnknownNames<Written, Assignable, Label> = Refusing<
  Exclude<AssignedByGroup<Written[keyof Written & ('steps' | 'faults')]>, Assignable | 'goto'>,
  'assigns a name that is neither a variable nor a local'
> &
  Refusing<Exclude<WrittenKeys<Written[keyof Written & 'mayWait']>, Label>, 'may wait at an unknown label'> &
  Refusing<Exclude<keyof Written, 'for' | 'locals' | 'steps' | 'faults' | 'mayWait'>, 'has an unknown option'>

type Known<P, Name extends keyof P> = P[Name] extends SequentialProcess ? P[Name][typeof known] : never
type IdsOf<P, Names extends keyof P> = {
  [Name in Names]: [Known<P, Name>['id']] extends [never] ? Name : Known<P, Name>['id']
}[Names]
type LabelsById<P> = { [Name in keyof P]: readonly [IdsOf<P, Name>, Known<P, Name>['label'] | 'done'] }[keyof P]
type LocalNames<P> = { [Name in keyof P]: keyof Known<P, Name>['locals'] }[keyof P] & string
type OwnersOf<P, Local> = { [Name in keyof P]: Local extends keyof Known<P, Name>['locals'] ? Name : never }[keyof P]
type LocalValue<Locals, Local> = Locals extends unknown ? Locals[Local & keyof Locals] : never

/** The variables that the processes `P` add: `at`, and one for each local. */
export type AddedVariables<P> = [keyof P] extends [never]
  ? unknown
  : string extends keyof P
    ? unknown
    : { readonly at: EachByKey<LabelsById<P>> } & {
        readonly [Local in LocalNames<P>]: Each<
          IdsOf<P, OwnersOf<P, Local>>,
          LocalValue<Known<P, OwnersOf<P, Local>>['locals'], Local>
        >
      }
