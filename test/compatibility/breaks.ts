/** The deliberate breaks since the release whose manual the snapshot holds. Each one must gain users something. */

export interface Break {
  /** Words that begin its step in CHANGELOG.md, in bold. */
  readonly upgrade: string
  /** The step as edits of the snapshot's programs, after which they must behave as recorded. */
  readonly edits?: readonly (readonly [project: string, file: string, before: string, after: string])[]
  /** Recorded facts that no longer hold, by their key: a command's new exit code, or `null` for what is gone. */
  readonly facts?: Readonly<Record<string, number | null>>
}

export const BREAKS: readonly Break[] = [
  {
    upgrade: 'Delete the line `addedConfigs,`',
    edits: [
      ['init --from two-phase-commit', 'models/two-phase-commit/model.ts', '\n  addedConfigs,', ''],
      ['init --from crdt-state', 'models/crdts/state.ts', '\n  addedConfigs,', ''],
      ['init --from xa-commit', 'models/xa-commit/model.ts', '\n  addedConfigs,', ''],
    ],
  },
  {
    upgrade: 'Rename `catalogueOnly` to `listedOnly`',
    edits: [['init --from crdt-state', 'models/crdts/cluster.ts', 'catalogueOnly: true', 'listedOnly: true']],
  },
  {
    upgrade: "State the fairness of a machine's liveness property",
    edits: [
      [
        'docs/modelling/machines.md',
        'peterson.ts',
        "'waiting', ({ at }) => at.get('p') === 'critical')",
        "'waiting', ({ at }) => at.get('p') === 'critical', { fairness: { weak: ['GiveWay', 'Enter', 'Leave'] } })",
      ],
    ],
  },
  {
    upgrade: 'Declare `unsent: 0` if your sends are durable',
    edits: [
      [
        'docs/tour/two-phase-commit.md',
        'two-phase-commit.ts',
        'faults: { crash: 1, restart: 1 }',
        'faults: { crash: 1, restart: 1, unsent: 0 }',
      ],
    ],
  },
  {
    upgrade: 'State the limits that your design assumes',
    edits: [['docs/searching/scenarios.md', 'wide.ts', '  scenarios: {', '  worlds: false,\n  scenarios: {']],
  },
  { upgrade: 'Read `proved` instead of `complete`', facts: { 'field check .targets[].complete': null } },
]
