/**
 * A claim must not hold through a safeguard that only the model has. Each planted bug removes a safeguard, and so may
 * each other value of a setting. If that breaks a supporting check, the claim includes the safeguard or needs it.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { ModelError } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/index.js'
import { UsageError } from '../../../runner/platform/errors.js'
import type { Claim, ModelCheck } from '../../claims/statements/claim.js'
import { claims } from '../../claims/statements/index.js'
import { isViolated } from './printed-command.js'

const CLAIM_MS = 600_000
const RUNS = 200

const suiteOf = ({ target }: ModelCheck) => catalogue.find(({ protocol }) => protocol.name === target.split('/')[0])

function settingsOf(check: ModelCheck): Record<string, unknown> {
  const { configs } = suiteOf(check)!.protocol.definition
  const { config = {} } = check
  return typeof config === 'string' ? { ...configs[config] } : { ...Object.values(configs)[0], ...config }
}

/** The check with one safeguard removed, under the name that `includes` gives to that safeguard. */
function weakenings(check: ModelCheck, { evidence, includes = [] }: Claim): [string, ModelCheck][] {
  const { protocol, variants } = suiteOf(check)!
  const needed = evidence.flatMap(({ safeguard, check: other }) =>
    safeguard !== undefined && other.kind === 'model' && suiteOf(other) === suiteOf(check) ? [other] : [],
  )
  const settings = settingsOf(check)
  const bugs = (includes.includes(protocol.name) ? [] : variants)
    .map((bug) => `${protocol.name}/${bug.protocol.variant}`)
    .filter((target) => target !== check.target && !needed.some((other) => other.target === target))
    .map((target): [string, ModelCheck] => [target, { ...check, target, config: settings }])
  const changes = Object.entries(protocol.definition.fields ?? {})
    .filter(([field]) => needed.every((other) => settingsOf(other)[field] === settings[field]))
    .flatMap(([field, declared]) =>
      ('values' in declared ? declared.values : [])
        .filter((value) => value !== settings[field])
        .map((value): [string, ModelCheck] => [
          `${protocol.name}.${field}`,
          { ...check, config: { ...settings, [field]: value } },
        ]),
    )
  return [...bugs, ...changes].filter(([name]) => !includes.includes(name))
}

/** Some settings cannot be combined, or leave the property without a subject. */
const isRefusal = (error: unknown): boolean => error instanceof UsageError || error instanceof ModelError

const supportOf = ({ evidence }: Claim): ModelCheck[] =>
  evidence.flatMap(({ bearing, check }) =>
    bearing === 'supports' && check.kind === 'model' && check.expected === 'holds' && suiteOf(check) ? [check] : [],
  )

const unrefuted = claims.filter(
  (claim) => supportOf(claim).length > 0 && !claim.evidence.some(({ bearing }) => bearing === 'refutes'),
)

test.each(unrefuted)('$id accounts for every safeguard of its models', { timeout: CLAIM_MS }, async (claim) => {
  const hidden = new Set<string>()
  for (const [name, weakened] of supportOf(claim).flatMap((check) => weakenings(check, claim))) {
    try {
      if (!hidden.has(name) && (await isViolated({ ...weakened, runs: RUNS }))) hidden.add(name)
    } catch (error) {
      if (!isRefusal(error)) throw error
    }
  }
  expect([...hidden].join(' ')).toBe('')
})
