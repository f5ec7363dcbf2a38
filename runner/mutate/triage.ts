/** Describes the mutants that were not caught, and groups them by how their outcomes differ. */
import type { Acceptances } from './acceptance.js'
import type { MutantCheck } from './mutant-check.js'
import type { MutantOutput, SurvivorExample, SurvivorGroup } from './result.js'

/** The entry of `differs` for a mutant that lacks outcomes of the original in some configuration, and has no new ones there. */
const FEWER = 'fewer outcomes'
const GROUPS_WITHOUT_FIELD = { fewer: FEWER, 'not-compared': 'not compared', same: 'same outcomes' }

export function describeMutant(check: MutantCheck, acceptances: Acceptances): MutantOutput {
  const { id, decision, openConfigs } = check
  if (decision !== undefined) return { id, ...decision }
  const comparisons = check.comparisons.map(({ comparison }) => comparison)
  const fields = comparisons.flatMap((each) =>
    each.kind === 'new' ? each.fields : each.kind === 'fewer' ? [FEWER] : [],
  )
  const differs = [...new Set(fields)].sort()
  const isUnaffected = check.affected.length === 0 && openConfigs.length === 0
  const found = (['new', 'fewer', 'incomplete', 'same'] as const).find((kind) =>
    comparisons.some((each) => each.kind === kind),
  )
  const outcomes = found ?? (isUnaffected ? 'same' : 'incomplete')
  const common = {
    outcomes: outcomes === 'incomplete' ? ('not-compared' as const) : outcomes,
    differs,
    ...(openConfigs.length > 0 && { sampledIn: openConfigs }),
  }
  const match = acceptances.match(id, differs)
  if (match !== undefined && 'because' in match) return { id, status: 'accepted', reason: match.because, ...common }
  const status = openConfigs.length === 0 ? 'survived' : 'undecided'
  return { id, status, ...check.inconclusive, ...common, ...(match && { exceedsAcceptance: match.exceeding }) }
}

function shortestExample(
  { id, comparisons }: MutantCheck,
  kind: MutantOutput['outcomes'],
): SurvivorExample | undefined {
  const examples = comparisons.flatMap(({ config, comparison: found }) =>
    found.kind === kind && 'trace' in found
      ? [{ mutant: id, config, differences: 'differences' in found ? found.differences : [], trace: found.trace }]
      : [],
  )
  return shortest(examples)
}

const shortest = (examples: readonly SurvivorExample[]): SurvivorExample | undefined =>
  [...examples].sort((a, b) => a.trace.steps.length - b.trace.steps.length)[0]

/** Groups with a new outcome come first, by name. `checks` and `mutants` correspond by index. */
export function groupSurvivors(checks: readonly MutantCheck[], mutants: readonly MutantOutput[]): SurvivorGroup[] {
  const members = mutants.flatMap(({ id, status, outcomes }, i) => {
    if (status === 'accepted' || outcomes === undefined) return []
    const example = shortestExample(checks[i]!, outcomes)
    return [{ id, example, name: outcomes === 'new' ? example!.differences[0]!.field : GROUPS_WITHOUT_FIELD[outcomes] }]
  })
  const rank = (name: string): number => Object.values(GROUPS_WITHOUT_FIELD).indexOf(name)
  const names = [...new Set(members.map(({ name }) => name))].sort().sort((a, b) => rank(a) - rank(b))
  return names.map((name) => {
    const own = members.filter((each) => each.name === name)
    const example = shortest(own.flatMap((each) => each.example ?? []))
    return { name, mutants: own.map(({ id }) => id), ...(example && { example }) }
  })
}
