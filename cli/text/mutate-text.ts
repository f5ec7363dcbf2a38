/** The text report of `mutate`. */

import { listText } from '../../kernel/base/index.js'
import {
  type MutantOutput,
  type MutantStatus,
  type MutateOutput,
  type SurvivorGroup,
  uncalledHandlerId,
} from '../../runner/mutate/index.js'
import { partsToProse, sentencesOf } from '../../traces/explanation/index.js'
import { type CodeLine, codeLineText } from '../../traces/index.js'
import { count, escapeInvisible, stepListLines, truncateToWidth, widthOf } from '../../traces/render/index.js'
import { MUTATE_WORDS } from './mutate-words.js'
import type { Style } from './style.js'
import { UNVIOLATED_ADVICE, UNVIOLATED_TITLE, unviolatedLines } from './unviolated-text.js'
import { wrapped } from './wrap.js'

const GROUPS_MAX = 10
/** Lines per list without `--verbose`. */
const LINES_MAX = 8

/** Reports tell a catch by a lemma alone from other violations. */
export type MutantKind = MutantStatus | 'lemma'

export const mutantKindOf = ({ status, onlyLemma }: MutantOutput): MutantKind => (onlyLemma ? 'lemma' : status)

export const KIND_LABELS: Readonly<Record<MutantKind, string>> = {
  violation: 'caught by a property',
  lemma: 'caught only by a lemma',
  'witness-lost': 'caught only by an unreached `sometimes`',
  crash: 'caught only by a crash',
  accepted: 'accepted',
  survived: 'survived',
  undecided: 'undecided',
  'timed-out': 'timed out',
}

const GROUP_TITLES: Readonly<Record<string, string>> = {
  responses: 'The responses differ, and no property notices',
  termination: 'The protocol stops, which it never did before, and no property notices',
  'fewer outcomes': 'Some runs can no longer end as they did',
  'same outcomes': 'Runs end as before: harmless, or visible only during a run or in another configuration',
}

export const ACCEPTANCE_ADVICE =
  "Add a property or a configuration for each survivor, or accept it with a reason in the suite's `accepted`:"

export const LEMMA_TITLE = 'Caught only by a lemma'

export const LEMMA_ADVICE =
  'A variant that waives the lemma could have this change unnoticed. If the change does harm, add a property to the contract'

const UNUSED_CAUSES = {
  caught: 'it is caught; remove it, or it will hide a gap later',
  'no-such-mutant': 'there is no such mutant',
  'not-uncalled': 'the handler is called, or does not exist',
  'other-protocol': 'it was accepted for another protocol',
}

export const groupTitle = ({ name }: SurvivorGroup, { kind }: MutateOutput): string =>
  name === 'not compared'
    ? MUTATE_WORDS[kind].notCompared
    : (GROUP_TITLES[name] ?? `${name} ends differently, and no property notices`)

export const countPhrases = ({ kind: model, mutants, unusedAcceptances, uncalledHandlers }: MutateOutput): string[] => [
  count(mutants.length, 'mutant'),
  ...Object.entries(KIND_LABELS).flatMap(([kind, label]) => {
    const n = mutants.filter((mutant) => mutantKindOf(mutant) === kind).length
    return n === 0 && kind !== 'survived' ? [] : [`${n} ${label}`]
  }),
  ...(unusedAcceptances.length === 0 ? [] : [count(unusedAcceptances.length, 'unused acceptance')]),
  ...(uncalledHandlers.length === 0
    ? []
    : [`${count(uncalledHandlers.length, MUTATE_WORDS[model].unit)} ${MUTATE_WORDS[model].uncalled}`]),
]

/** What a reader needs to know about one mutant besides its id and group. */
export function mutantRemarks({
  status,
  change,
  config,
  property,
  reason,
  exceedsAcceptance,
  neighbour,
}: MutantOutput): string[] {
  const setting = neighbour && Object.entries({ ...neighbour.fields, ...neighbour.faults })
  return [
    ...(change === undefined ? [] : [change]),
    ...(property === undefined ? [] : [`'${property}'${reason === undefined ? '' : ` ${reason}`} in ${config}`]),
    ...(reason === undefined || property !== undefined
      ? []
      : [`${reason.split('\n')[0]}${config === undefined ? '' : `, in ${config}`}`]),
    ...(status === 'undecided' && reason === undefined ? ['undecided'] : []),
    ...(exceedsAcceptance ? [`its acceptance does not cover ${exceedsAcceptance.join(', ')}`] : []),
    ...(setting
      ? [
          `'${neighbour.property}' catches it in ${neighbour.base} with ${setting.map(([name, value]) => `${name}: ${JSON.stringify(value)}`).join(', ')}`,
        ]
      : []),
  ]
}

const quoted = (text: string): string => (/^[^'\\]*$/.test(text) ? `'${text}'` : JSON.stringify(text))

/** An entry of `accepted` for one mutant. Its empty reason is refused until the user writes one. */
export function acceptanceEntry({ id, differs = [] }: Pick<MutantOutput, 'id' | 'differs'>): string {
  const fields = differs.length === 0 ? '' : ` differs: [${differs.map(quoted).join(', ')}],`
  return `{ mutants: [${quoted(id)}],${fields} because: '' },`
}

export const uncalledHandlerEntries = ({ uncalledHandlers }: MutateOutput): string[] =>
  uncalledHandlers.map((handler) => acceptanceEntry({ id: uncalledHandlerId(handler) }))

export const unusedAcceptanceLines = ({ unusedAcceptances }: MutateOutput): string[] =>
  unusedAcceptances.map(({ id, cause }) => `${id}: ${UNUSED_CAUSES[cause]}`)

/** States what was not checked or compared. */
export function limitSentences({ kind, configs, mutants, counts, acceptedHandlers, partial }: MutateOutput): string[] {
  const names = (keep: (config: MutateOutput['configs'][number]) => boolean) =>
    configs.filter(keep).map(({ config }) => config)
  const listed = (all: readonly string[]) =>
    all.length === configs.length && all.length > 1 ? 'any configuration' : all.join(', ')
  const [large, sampled] = [names(({ compared }) => !compared), names(({ originalChecked }) => !originalChecked)]
  const accepted = mutants.filter(({ status, sampledIn }) => status === 'accepted' && sampledIn !== undefined)
  const byLemma = mutants.filter(({ onlyLemma, sampledIn }) => onlyLemma && sampledIn !== undefined)
  return [
    partial && 'Only the selected mutants and configurations were checked.',
    MUTATE_WORDS[kind].comparesOutcomes &&
      large.length > 0 &&
      `Outcomes were not compared in ${listed(large)}: too many states, or no run finishes.`,
    sampled.length > 0 &&
      `The original did not get a whole default check in ${listed(sampled)}, so a rare branch may have no mutants; --thorough gives it one.`,
    counts.undecided > 0 &&
      'An undecided mutant passed shorter checks than the default one. --only gives it a larger share of the budget, and --thorough lifts the budget.',
    accepted.length > 0 &&
      `${count(accepted.length, 'accepted mutant')} got only short checks in the large configurations; --thorough gives whole ones.`,
    byLemma.length > 0 &&
      `For ${count(byLemma.length, 'mutant')} caught only by a lemma, the contract got only short checks in some configurations; --thorough gives whole ones.`,
    acceptedHandlers.length > 0 &&
      `Accepted as ${MUTATE_WORDS[kind].uncalled}, and so not mutated: ${acceptedHandlers.map(({ handler }) => handler).join(', ')}.`,
  ].filter((sentence) => sentence !== false)
}

export function mutateText(
  output: MutateOutput,
  style: Style,
  { quiet, verbose }: { readonly quiet?: boolean; readonly verbose?: boolean },
  locate: (mutant: string) => CodeLine | undefined = () => undefined,
): string {
  const { target, verdict, reason, mutants, groups } = output
  const { colors, dot, mark } = style
  if (mutants.length === 0) return `${mark(verdict)} ${target}: ${reason}\n`
  const oneLine = `${target}: ${countPhrases(output).join(` ${dot} `)}`
  const counts = widthOf(oneLine) <= style.render.width ? oneLine : `${target}: ${countPhrases(output).join('\n  ')}`
  const conclusion = conclusionText(output)
  const summary = `${counts}\n\n${verdict === 'valid' && gapsText(output) !== '' ? dot : mark(verdict)} ${conclusion}`
  if (quiet) return `${summary}\n`
  const byId = new Map(mutants.map((mutant) => [mutant.id, mutant]))
  const lineOf = (mutant: MutantOutput): string => {
    const line = locate(mutant.id)
    const id = escapeInvisible(line === undefined ? mutant.id : `${mutant.id} (${codeLineText(line)})`)
    const remarks = escapeInvisible(mutantRemarks(mutant).join('; '))
    const gap = 5 + widthOf(id + remarks) <= style.render.width ? '   ' : '\n      '
    return remarks === '' ? id : id + gap + colors.dim(remarks)
  }
  const section = (title: string, lines: readonly string[], max = LINES_MAX): string[] => {
    const shown = verbose || lines.length <= max + 1 ? lines : lines.slice(0, max)
    const rest = shown.length < lines.length ? [`and ${lines.length - shown.length} more (--verbose lists them)`] : []
    const heading = wrapped(title, style, 0).map((line) => colors.bold(line))
    return lines.length === 0 ? [] : [...heading, ...[...shown, ...rest].map((line) => `  ${line}`), '']
  }
  const withStatus = (...kinds: MutantKind[]): string[] =>
    mutants
      .filter((mutant) => kinds.includes(mutantKindOf(mutant)) && (mutant.status !== 'undecided' || !mutant.outcomes))
      .map(lineOf)
  const shown = verbose ? groups : groups.slice(0, GROUPS_MAX)
  const hidden = groups.slice(shown.length)
  const open = groups.flatMap((group) => group.mutants.map((id) => byId.get(id)!))
  const lines = [
    ...wrapped(introText(output), style, 0),
    '',
    ...shown.flatMap((group) => [
      ...section(
        `${groupTitle(group, output)} (${group.mutants.length})`,
        group.mutants.map((id) => lineOf(byId.get(id)!)),
        // The survivors of a machine are all in one group, so it may be as long as all groups together.
        MUTATE_WORDS[output.kind].comparesOutcomes ? LINES_MAX : GROUPS_MAX * LINES_MAX,
      ).slice(0, -1),
      ...exampleLines(group, style, verbose === true),
      '',
    ]),
    ...(hidden.length === 0
      ? []
      : [
          `${count(hidden.length, 'more group')} (--verbose shows them): ${hidden.map(({ name }) => name).join(', ')}`,
          '',
        ]),
    ...section(
      'Caught only by a `sometimes` or an error. Add a property that says what broke',
      withStatus('witness-lost', 'crash'),
    ),
    ...section(`${LEMMA_TITLE}. ${LEMMA_ADVICE}`, withStatus('lemma')),
    ...section(
      'The checks of these did not finish, so they do not count as caught',
      withStatus('timed-out', 'undecided'),
    ),
    ...(verbose ? section('Caught by a property', withStatus('violation')) : []),
    ...(verbose ? section('Accepted', withStatus('accepted')) : []),
    ...section(`${UNVIOLATED_TITLE}. ${UNVIOLATED_ADVICE}`, unviolatedLines(output).map(escapeInvisible)),
    ...section('Acceptances that match no survivor', unusedAcceptanceLines(output)),
    ...section(ACCEPTANCE_ADVICE, open.map(acceptanceEntry), 3),
    ...section(MUTATE_WORDS[output.kind].uncalledAdvice, uncalledHandlerEntries(output).map(escapeInvisible)),
    ...limitSentences(output).flatMap((sentence) => wrapped(sentence, style, 0)),
    summary,
  ]
  return `${lines.join('\n')}\n`
}

const introText = ({ target, kind, mutants }: MutateOutput): string =>
  `To test the properties of ${escapeInvisible(target)}, Faultline broke it in ${count(mutants.length, 'way')}, and checked each broken version ` +
  `(a mutant). In a mutant, ${MUTATE_WORDS[kind].operators}. A mutant that passes the check has survived: a property may be missing.`

function gapsText({ kind, counts, unusedAcceptances, uncalledHandlers }: MutateOutput): string {
  const { unit, neverRan } = MUTATE_WORDS[kind]
  const open = counts.undecided + counts['timed-out']
  return listText([
    ...(counts.survived === 0 ? [] : [`${count(counts.survived, 'mutant')} survived`]),
    ...(open === 0 ? [] : [`${count(open, 'mutant')} did not finish`]),
    ...(unusedAcceptances.length === 0 ? [] : [`${count(unusedAcceptances.length, 'acceptance')} went unused`]),
    ...(uncalledHandlers.length === 0 ? [] : [`${count(uncalledHandlers.length, unit)} ${neverRan}`]),
  ])
}

/** Starts with `Passed` or `Finished` if and only if the exit code is 0. */
function conclusionText(output: MutateOutput): string {
  const { verdict, reason } = output
  const gaps = gapsText(output)
  if (verdict !== 'valid')
    return `${verdict === 'invalid' ? 'Failed' : 'Unknown'}: ${reason ?? (gaps || 'the check was stopped')}.`
  return gaps === ''
    ? 'Passed. Every mutant was caught or accepted.'
    : `Finished: ${gaps}. With --strict, that fails the command.`
}

function exampleLines({ name, example }: SurvivorGroup, { colors, render }: Style, isVerbose: boolean): string[] {
  if (example === undefined) return []
  const { mutant, config, trace } = example
  const shorten = (line: string): string => (isVerbose ? line : truncateToWidth(line, 2 * render.width))
  return [
    colors.dim(
      `  shortest run: ${count(trace.steps.length, 'step')} in ${config}, ${name === 'fewer outcomes' ? 'impossible with' : 'for'} ${escapeInvisible(mutant)}`,
    ),
    ...stepListLines(trace, { ...render, width: render.width - 2 }, !isVerbose).map((line) => `  ${line}`),
    ...sentencesOf(trace).map(({ parts }) => `  ${shorten(escapeInvisible(partsToProse(parts)))}`),
  ]
}
