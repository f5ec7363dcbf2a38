/** A machine's definition as the kernel runs it: without types, and with its processes translated to variables and actions. */
import type { SourceLocation } from '../base/errors.js'
import type { Variables } from './domains.js'

export interface ErasedMachine {
  readonly configs: Readonly<Record<string, object>>
  readonly variables: (config: never) => Variables
  readonly symmetric?: (config: never) => readonly (readonly string[])[]
  readonly init: (config: never) => object
  readonly constraint?: (config: never) => (state: never) => boolean
  readonly actions: (config: never) => Readonly<Record<string, ErasedAction>>
  /** Present if the machine has processes. */
  readonly translation?: (config: never) => ProcessTranslation
}

export type ErasedStep = (state: never) => unknown
export type ErasedAction =
  ErasedStep | { readonly values: readonly unknown[]; readonly body: (value: never) => ErasedAction }

/** Relates the variables and actions of one configuration to the processes that they were generated from. */
export interface ProcessTranslation {
  /** The function that the user wrote. */
  readonly init: ErasedMachine['init']
  readonly locals: readonly string[]
  /** Each sequence, with its outermost labels. */
  readonly processes: readonly {
    readonly name: string
    readonly ids: readonly unknown[]
    readonly labels: readonly string[]
  }[]
  /** Returns `undefined` for a plain action. */
  originOf(action: string, parameters: readonly unknown[]): ActionOrigin | undefined
  /** The steps at which a process may wait forever, such as `relay.Poll`. */
  readonly allowedWaits: readonly { readonly step: string; readonly isConditional: boolean }[]
  /** Lists the processes that are not done in a state. */
  unfinishedIn(variables: never): UnfinishedProcess[]
}

export interface UnfinishedProcess {
  /** The name of its sequence. */
  readonly process: string
  /** With its id, if the sequence has several: `writer(w1)`. */
  readonly name: string
  /** The step that it takes next, such as `Poll`, or `Backfill.2.Copy` in a block. */
  readonly step: string
  /** The outermost label of that step, which is what `mayWait` names. */
  readonly label: string
  /** The first label of its sequence, if that has no `mayWait`. */
  readonly defaultWait: string | undefined
  /** Whether it may stay there forever. This is the user's code, so the caller supplies the guards and checks the result. */
  readonly mayWait: ErasedStep
  /** Returns the location of this code in the source, if it can be found. */
  locate(): SourceLocation | undefined
}

/** A step or a fault of a process. */
export interface ActionOrigin {
  /** The process and the blocks around a step, outermost first, such as `relay` and `relay.Publish`. A fault has none. */
  readonly groups: readonly string[]
  /** The function that the user wrote. */
  readonly code: ErasedStep
  /** Reads the source, which is slow. */
  locate(): SourceLocation | undefined
}
