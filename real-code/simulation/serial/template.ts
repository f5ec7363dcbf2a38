/** Marks what is generated in the outcome of a serial run, by comparing it with its twins: the same run with other values. */
import { type GeneratedValue, generatedValuesOf, type ObservedChange, type ValueOrigin } from './generated-values.js'
import { findTextChanges, isNumber } from './text-changes.js'
import {
  isLeaf,
  leavesOf,
  makeBranch,
  type ValueBranch,
  type ValueLeaf,
  type ValueTree,
  visitDifferences,
  withoutEqual,
} from './value-tree.js'

export interface OutcomeTree {
  /** In the order of the run. */
  readonly replies: readonly ValueTree[]
  /** A bag of entries. */
  readonly data: ValueBranch
}

export interface TwinOutcome {
  readonly origin: ValueOrigin
  /** Absent if the twin did not end. */
  readonly outcome: OutcomeTree | undefined
  /** What the start-up has left in its world. */
  readonly initialData: ValueBranch
  /** All texts of the runs in which one client is alone in its world, if they were made. */
  readonly soloTexts?: readonly string[]
}

const NO_VALUES: readonly GeneratedValue[] = []

const hasWord = (text: string, word: string): boolean =>
  new RegExp(`(?<!\\d\\.?)${RegExp.escape(word)}(?!\\.?\\d)`).test(text)

/** For each value that the start-up has generated, the one that it has generated in the other world. */
function counterpartsOf(own: ValueBranch, other: ValueBranch): Map<string, string[]> {
  const counterparts = new Map<string, string[]>()
  visitDifferences(own, other, {
    leaves({ text }, counterpart) {
      for (const change of findTextChanges(text, counterpart.text))
        counterparts.getOrInsertComputed(text.slice(change.start, change.end), () => []).push(change.other)
    },
    unpaired() {},
  })
  return counterparts
}

export class Template {
  /** Set if a twin did not end, so that anything may depend on what it varied. */
  readonly isIncomplete: boolean
  private readonly values = new Map<ValueTree, readonly GeneratedValue[]>()
  /** The parts that differ in a twin, or may, in a way that no renaming describes. */
  private readonly unclear = new Set<ValueTree>()
  private readonly variable = new Map<ValueTree, boolean>()
  private readonly initialTexts: ReadonlySet<string>

  /** `isClockFixed` says that the runs to be compared read the same time throughout, so that it explains no difference. */
  constructor(
    readonly outcome: OutcomeTree,
    twins: readonly TwinOutcome[],
    private readonly initialData: ValueBranch,
    private readonly isClockFixed: boolean,
  ) {
    this.initialTexts = new Set(leavesOf(initialData).map(({ text }) => text))
    this.isIncomplete = twins.some((twin) => twin.outcome === undefined && this.counts(twin.origin))
    const changes = new Map<ValueLeaf, ObservedChange[]>()
    for (const twin of twins) this.addChanges(twin, changes)
    const replacing = new Set<ValueTree>()
    visitDifferences(outcome.data, initialData, {
      leaves: (own, former) => void (isNumber(former.text) && replacing.add(own)),
      unpaired() {},
    })
    for (const [leaf, own] of changes) {
      // The id of a new row is often a number that some other column already holds.
      const isSelected = !isNumber(leaf.text) && this.initialTexts.has(leaf.text)
      const values = generatedValuesOf(leaf.text, own, { isSelected, replacesNumber: replacing.has(leaf) })
      const isUnclear = ({ kind, source }: GeneratedValue) => kind === 'unclear' && this.counts(source)
      if (values.some(isUnclear)) this.unclear.add(leaf)
      this.values.set(
        leaf,
        values.filter(({ kind }) => kind !== 'unclear'),
      )
    }
    this.spreadDoubt()
  }

  valuesOf(tree: ValueTree): readonly GeneratedValue[] {
    return this.values.get(tree) ?? NO_VALUES
  }

  /** Each leaf that holds a generated value, with that value. */
  allValues(): (readonly [ValueTree, GeneratedValue])[] {
    return [...this.values].flatMap(([leaf, values]) => values.map((value) => [leaf, value] as const))
  }

  /** Whether the text was stored before the requests began. */
  wasStored(text: string): boolean {
    return this.initialTexts.has(text)
  }

  isUnclear(tree: ValueTree): boolean {
    return this.unclear.has(tree)
  }

  /** Whether anything in the tree may differ in an equivalent run. */
  varies(tree: ValueTree): boolean {
    if (this.unclear.has(tree)) return true
    if (isLeaf(tree)) return this.valuesOf(tree).length > 0
    return this.variable.getOrInsertComputed(tree, () => tree.items.some((item) => this.varies(item)))
  }

  private counts(origin: string): boolean {
    return origin !== 'clock' || !this.isClockFixed
  }

  /** What the start-up has generated is the same in all runs that are compared, so it is data. */
  private addChanges(twin: TwinOutcome, changes: Map<ValueLeaf, ObservedChange[]>): void {
    const { origin, outcome, soloTexts = [] } = twin
    if (outcome === undefined) return
    const counterparts = counterpartsOf(this.initialData, twin.initialData)
    const [own, other] = [this.outcome, outcome].map(({ replies, data }) =>
      makeBranch('', 'outcome', [...replies, data]),
    )
    visitDifferences(own!, other!, {
      leaves: (leaf, { text }) => {
        for (const change of findTextChanges(leaf.text, text)) {
          const known = counterparts.get(leaf.text.slice(change.start, change.end))
          if (known?.includes(change.other)) continue
          if (known !== undefined) this.unclear.add(leaf)
          const isIndependent = soloTexts.some((each) => hasWord(each, change.other))
          if (known === undefined)
            changes.getOrInsertComputed(leaf, () => []).push({ ...change, origin, isIndependent })
        }
      },
      unpaired: (tree) => void (this.counts(origin) && this.unclear.add(tree)),
    })
  }

  /** A twin shows a rare outcome only by luck. So if chance decides one value, it may decide the others of that column. */
  private spreadDoubt(): void {
    const chosen = this.allValues().flatMap(([leaf, { kind }]) => (kind === 'chance' ? leaf : []))
    const names = new Set([...this.unclear, ...chosen].map(({ name }) => name))
    const visit = (tree: ValueTree): void => {
      const isScalar = isLeaf(tree) || tree.items.length === 0
      if (isScalar && names.has(tree.name) && this.valuesOf(tree).length === 0) this.unclear.add(tree)
      if (!isLeaf(tree)) tree.items.forEach(visit)
    }
    const { replies, data } = this.outcome
    if (names.size > 0) [...replies, ...withoutEqual(data.items, this.initialData.items)].forEach(visit)
  }
}
