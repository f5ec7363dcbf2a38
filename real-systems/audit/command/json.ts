/** Builds the result of `audit --json`. Field names are a public interface. */
import { worst } from '../../../checkers/index.js'
import { budgetsJson } from '../../../kernel/system/index.js'
import type { Trace } from '../../../traces/index.js'
import type { AuditSubject } from '../index.js'
import { collectFromSubjects, partitionByKey } from './groups.js'
import type { AuditPlan } from './plan.js'
import type { AuditedPromiseOutput, AuditedSetupOutput, AuditOutput } from './result.js'
import { type AuditedPromise, concludeAudit } from './run.js'
import { describeAuditBounds, describeRepairCost, isBoundedPass, listAssumptions, listHazards } from './wording.js'

export function auditJson(plan: AuditPlan, audited: readonly AuditedPromise[]): AuditOutput {
  const { subjects } = plan
  const traces: Trace[] = [...new Set(audited.flatMap(({ answer }) => answer.trace ?? []))]
  return {
    ...(subjects[0] ? setupJson(subjects[0]) : { system: '', version: '', settings: [] }),
    remarks: collectFromSubjects(subjects, ({ setup }) => setup.remarks),
    notConsidered: collectFromSubjects(subjects, ({ setup }) => setup.others),
    files: collectFromSubjects(subjects, ({ files }) => files),
    assumed: [...new Set(audited.flatMap(listAssumptions))],
    verdict: concludeAudit(plan, audited),
    skipped: plan.skipped,
    promises: partitionByKey(audited, ({ promise }) => promise)
      .map(pickWorst)
      .map((each) => ({
        ...promiseJson(each),
        system: each.subject.setup.system.name,
        subject: each.subject.label,
        ...(each.answer.trace && { trace: each.answer.trace }),
      })),
    subjects: partitionByKey(audited, ({ subject }) => subject).map((group) => {
      const { subject } = group[0]!
      return {
        label: subject.label,
        title: subject.title,
        scopes: subject.scopes,
        versionFrom: subject.versionSource,
        ...setupJson(subject),
        promises: group.map((each) => ({
          ...promiseJson(each),
          ...(each.answer.trace && { traceIndex: traces.indexOf(each.answer.trace) }),
        })),
      }
    }),
    traces,
  }
}

/** A script that reads only the top-level `promises` must not miss a subject that fails. */
function pickWorst(group: readonly AuditedPromise[]): AuditedPromise {
  const applicable = group.filter(({ applies, isSelected }) => applies && isSelected)
  const verdict = worst(applicable.map(({ answer }) => answer.verdict))
  const candidates = applicable.filter(({ answer }) => answer.verdict === verdict)
  return candidates.find(({ answer }) => isBoundedPass(answer)) ?? candidates[0] ?? group[0]!
}

const setupJson = ({ setup, files }: AuditSubject): AuditedSetupOutput => ({
  system: setup.system.name,
  version: setup.version,
  settings: Object.entries(setup.values).map(([name, value]) => ({
    name,
    value,
    from: setup.origins[name]!,
    ...(setup.origins[name] === 'default' &&
      name in setup.defaultSources && { defaultOf: setup.defaultSources[name]! }),
  })),
  remarks: setup.remarks,
  notConsidered: setup.others,
  files,
})

function promiseJson(audited: AuditedPromise): AuditedPromiseOutput {
  const { promise, applies, isSelected, answer, repair, subject } = audited
  const { name, text, settings, mitigation } = promise
  const { values, origins } = subject.setup
  const { verdict, reason, question, trace } = answer
  const hazards = listHazards(audited)
  return {
    name,
    text,
    settings,
    applies,
    selected: isSelected,
    verdict,
    ...(reason !== undefined && { reason }),
    ...(hazards.length > 0 && { hazards }),
    ...(question && {
      protocol: question.protocol,
      config: question.config,
      faults: budgetsJson(answer.budgets),
      defaults: Object.fromEntries(
        settings.filter((each) => origins[each] === 'default').map((each) => [each, values[each]!]),
      ),
      assumed: listAssumptions(audited),
    }),
    ...(verdict === 'valid' && {
      bounds: describeAuditBounds(answer),
      complete: answer.isComplete,
      depth: answer.steps,
      randomRuns: answer.randomRuns,
      guidedSteps: answer.guidedSteps ?? 0,
      declarations: answer.declarations ?? [],
    }),
    ...(trace && { steps: trace.steps.length, why: trace.why }),
    ...(typeof repair === 'string' && { noChange: repair, ...(mitigation !== undefined && { mitigation }) }),
    ...(typeof repair === 'object' && {
      change: repair.change.settings,
      ...(repair.change.upgrade !== undefined && { upgrade: repair.change.upgrade }),
      boundsAfterChange: describeAuditBounds(repair.answer),
      declarationsAfterChange: repair.answer.declarations ?? [],
      apply: repair.advice.steps,
      cost: describeRepairCost(repair),
      latency: repair.latency,
      undoes: repair.undoes.map((each) => each.name),
      unsettles: repair.unsettles.map((each) => each.name),
      breaks: repair.breaks.map((each) => each.name),
    }),
  }
}
