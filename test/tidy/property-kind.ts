/** Guards the rule that code asks `PROPERTY_KINDS` what a property means, and does not compare its kind by name. */
import { PROPERTY_KINDS } from '../../kernel/base/property-kinds/index.js'
import { codeOf, complaints, isTest, type Source } from './source.js'

/** The files that the rule would flag, and why they are right. */
export const KIND_NAMERS: Readonly<Record<string, string>> = {
  'properties/suites/raft/safety.ts': 'is copied into projects, which have no table, and refuses every other kind',
  'real-systems/audit/reading/subjects.ts': 'compares the kind of a scope',
  'tools/bench/steps.ts': "has the source of a user's model",
  'traces/viewer/recorded/start.tsx': 'switches on the kind of a page',
}

const NAME = `'(?:${Object.keys(PROPERTY_KINDS).join('|')})'`

const COMPARISON = new RegExp(
  [
    String.raw`[kK]ind\s+[!=]==\s+${NAME}`,
    String.raw`${NAME}\s+[!=]==\s+\S*[kK]ind\b`,
    // The lines of a switch are those that are indented further than its first.
    String.raw`^( *)switch \(.*[kK]ind\) \{\n(?:\1 .*\n|\n)*?\1  case ${NAME}`,
    String.raw`\[\s*${NAME}(?:,\s*${NAME})+,?\s*\]`,
    String.raw`${NAME}\]\.includes\(\S*[kK]ind\)`,
  ].join('|'),
  'gm',
)

export function comparesPropertyKind(source: Source): string[] {
  if (isTest(source.path)) return []
  const complaint = (found: string) => `expected a function of kernel/base/property-kinds/index.ts, got ${found}`
  return complaints(source, codeOf(source), COMPARISON, complaint)
}
