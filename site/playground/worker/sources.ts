/** The source of a model for the viewer. The command line asks V8's inspector where a function is; here its instrumented copy tells. */
import { excerptOf } from '../../../cli/pages/source/excerpt.js'

import { modelKind, protocolName } from '../../../kernel/index.js'
import { instrumentedModel } from '../../../runner/check/causes/index.js'
import type { Target } from '../../../runner/loading/index.js'
import { type StepCode, systemOf, type Trace } from '../../../traces/index.js'
import type { ReportSources, SourceFunction } from '../../../traces/report/index.js'

type Site = NonNullable<Awaited<ReturnType<typeof instrumentedModel>>>['probes']['sites'][number]

function sourceOf({ source, node }: Site): SourceFunction {
  const positionAt = (start: number) => {
    const before = source.text!.slice(0, start).split('\n')
    return { line: before.length - 1, column: before.at(-1)!.length }
  }
  const name = (node.id ?? (node.parent.type === 'VariableDeclarator' ? node.parent.id : undefined)) as
    | { readonly name?: string }
    | undefined
  return {
    ...(name?.name !== undefined && { name: name.name }),
    file: source.file.slice(1),
    ...excerptOf(source.text!.split('\n'), positionAt(node.start), positionAt(node.end - 1)),
  }
}

/** `code` is what each step of the trace executed. */
export async function playgroundSources(
  { suite, protocol, reference }: Target,
  trace: Trace,
  code: readonly (StepCode | null)[],
): Promise<ReportSources | undefined> {
  const copy = await instrumentedModel({ file: reference.file, key: reference.suite, suite, protocol }, 'values')
  if (copy === undefined) return undefined
  const { config } = systemOf(trace, protocol).cluster
  const handlers = [...modelKind(copy.protocol).functions(copy.protocol, config)].flatMap(([name, handler]) => {
    const site = copy.probes.siteOfFunction(String(handler))
    return site === undefined ? [] : [{ name, site }]
  })
  // A function that defines handlers, such as the `actions` of a machine, has their lines too, but is no helper.
  const isAround = (outer: Site, inner: Site): boolean =>
    outer.node.start <= inner.node.start && inner.node.end <= outer.node.end
  const helpers = copy.probes.sites.filter(
    (site) =>
      site.kind === 'function' &&
      site.owner === undefined &&
      !handlers.some(({ name, site: handler }) => !name.startsWith('rules.') && isAround(site, handler)),
  )
  const sites = [...new Set([...handlers.map(({ site }) => site), ...helpers])]
  const functions = sites.map(sourceOf)
  const helpersRunBy = (step: StepCode | null): number[] =>
    helpers
      .map((site) => sites.indexOf(site))
      .filter((index) => {
        const { file, line, last } = functions[index]!
        return step?.lines[file]?.some((ran) => line <= ran && ran <= last)
      })
  const base = protocolName(protocol)
  return {
    functions,
    base,
    targets: { [base]: Object.fromEntries(handlers.map(({ name, site }) => [name, sites.indexOf(site)])) },
    values: {},
    steps: code.map((_, i) => i),
    calls: code.map(helpersRunBy),
    code,
  }
}
