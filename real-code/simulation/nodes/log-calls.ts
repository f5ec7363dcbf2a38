/** What the node of a program does for its calls to a partitioned log, as a client library would. */
import { SandboxError } from '../sandbox/errors.js'
import type { Sandbox } from '../sandbox/sandbox.js'
import { findRequestProblem, isClientSideMethod } from '../services/log/requests.js'
import { POLL_TIMEOUT, type WireRequest } from '../wire.js'
import type { InputStep } from './input-step.js'
import { type LoadedProgram, type NodeContext, roleOfNode } from './program.js'
import { SourceLocator } from './source-locator.js'

const topicsAt = ({ logs }: LoadedProgram, node: string, context: NodeContext) =>
  logs.size === 0 ? undefined : logs.get(roleOfNode(context, node) ?? '')

const requestsUpTo = (step: InputStep): WireRequest[] =>
  step.history().flatMap(({ parts }) => parts.flatMap(({ message }) => (message?.kind === 'request' ? message : [])))

/** Such a call cannot fail, because it sends nothing to the broker. */
export const isClientSideCall = (program: LoadedProgram, { to, method }: WireRequest, context: NodeContext): boolean =>
  topicsAt(program, to, context) !== undefined && isClientSideMethod(method)

/** The logs that the node has polled since its latest start. */
export function logsUsedBy(program: LoadedProgram, step: InputStep, context: NodeContext): Set<string> {
  const polls = program.logs.size === 0 ? [] : requestsUpTo(step).filter(({ method }) => method === 'poll')
  return new Set(polls.flatMap(({ to }) => (topicsAt(program, to, context) ? to : [])))
}

/** The caller checks a request, because only it knows the source line. Throws `SandboxError`. */
export function expectValidLogCall(
  { program, sandbox }: { readonly program: LoadedProgram; readonly sandbox: Sandbox },
  step: InputStep,
  request: WireRequest,
  context: NodeContext,
): void {
  const { to, method } = request
  const topics = topicsAt(program, to, context)
  if (topics === undefined || (method === POLL_TIMEOUT && request.id === undefined)) return
  const polls = method === 'poll' ? requestsUpTo(step).filter((each) => each.to === to && each.method === method) : []
  const earlierPolls = polls
    .slice(0, polls.indexOf(request))
    .map((poll) => ({ poll, isPending: step.calls.includes(poll) }))
  const problem = findRequestProblem(request, topics, earlierPolls)
  if (problem === undefined) return
  const source = new SourceLocator(program, sandbox, sandbox.bundle.folder).sourceOf(step, request)
  throw new SandboxError(`${context.self} calls ${to}.${method}: ${problem}${source ? `\n  at ${source}` : ''}`)
}
