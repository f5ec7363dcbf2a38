/** Reads in-memory files as `faultline audit` does, without running any search. */
import { type AuditSubject, readSubjects, systems } from '../../audit/index.js'

export type TestFiles = Readonly<Record<string, string>>

interface TestReadOptions {
  readonly system?: string
  readonly assumed?: Readonly<Record<string, string>>
  /** Treats the files as the contents of a folder. */
  readonly isFolder?: boolean
}

export function readTestSubjects(
  files: TestFiles,
  { system = '', assumed = {}, isFolder = false }: TestReadOptions = {},
): readonly AuditSubject[] {
  const [name, version] = system.split('@')
  const inputs = Object.entries(files).map(([file, text]) => ({ file, text, isDiscovered: isFolder }))
  return readSubjects(systems, inputs, { system: systems.find((each) => each.name === name), version, assumed })
    .subjects
}

/** Returns each subject's values, with its system and version, label and undecided promises. */
export const summarizeSubjects = (files: TestFiles, options?: TestReadOptions): Record<string, unknown>[] =>
  readTestSubjects(files, options).map(({ setup, label, undecided, hazards }) => ({
    ...setup.values,
    system: `${setup.system.name}@${setup.version}`,
    label,
    undecided: Object.keys(undecided),
    hazards: Object.keys(hazards),
  }))

/** Creates a Compose file with one service, `db`. */
export const composeService = (image: string, ...lines: string[]): TestFiles => ({
  'compose.yml': ['services:\n  db:', `image: ${image}`, ...lines].join('\n    '),
})
