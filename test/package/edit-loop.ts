/** What a user does with a shipped model: copy or vary it, check it, break it, read the report, and undo the change. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { FIRST_EDITS } from '../../cli/init/first-edits.js'
import { LONG } from '../cli/run.js'
import { flowed } from '../traces/flowed.js'
import type { Installation } from './async-guide.js'
import { succeeds } from './npm.js'

interface WrappedHandler {
  readonly module: string
  readonly protocol: string
  readonly config: string
  readonly role: string
  readonly message: string
  /** The first two arguments of the original handler, with a bug. */
  readonly broken: string
}

// biome-ignore format: a table
const VARIANTS: Readonly<Record<string, WrappedHandler>> = {
  raft: { module: 'raft', protocol: 'raft', config: 'three-nodes', role: 'server', message: 'requestVote', broken: "state.set('votedFor', null), message" },
  'quorum-store': { module: 'quorum-store', protocol: 'quorumStore', config: 'majority', role: 'replica', message: 'store', broken: "state, { ...message, key: 'other' }" },
  'multi-leader': { module: 'multi-leader', protocol: 'multiLeader', config: 'siblings', role: 'leader', message: 'change', broken: "state.delete('rows'), message" },
  'crdt-state': { module: 'crdts', protocol: 'crdtState', config: 'pn-counter', role: 'replica', message: 'gossip', broken: "state.set('content', message.content), message" },
  'order-saga': { module: 'order-saga', protocol: 'orderSaga', config: 'general', role: 'payment', message: 'order.placement.requested', broken: "state.delete('payments'), message" },
  'two-phase-commit': { module: 'two-phase-commit', protocol: 'twoPhaseCommit', config: 'one-unwilling', role: 'coordinator', message: 'vote', broken: "state, { ...message, vote: 'yes' }" },
  'idempotent-sink': { module: 'idempotent-sink', protocol: 'idempotentSink', config: 'orders-lossy', role: 'sink', message: 'insert', broken: "state.delete('orders'), message" },
}

const variantSource = ({ module, protocol, role, message }: WrappedHandler, input: string): string =>
  `import { suite, vocabularyOf } from 'faultline'
import { ${protocol} as base } from 'faultline/models/${module}'
import { propertiesOf } from 'faultline/properties'
const mine = vocabularyOf(base).variant(base, 'mine', (original) => ({
  ${role}: { receive: { '${message}': (state, message, context) => original.${role}.receive['${message}'](${input}, context) } },
}))
export const checks = suite(mine, propertiesOf(base))
`

/** The projects are made inside `app`, whose installation they share. */
export function testEditLoops({ app, sh }: Pick<Installation, 'app' | 'sh'>): void {
  function projectFolder(): string {
    const cwd = join(app, 'edited')
    mkdirSync(cwd)
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }))
    return cwd
  }

  for (const [name, handler] of Object.entries(VARIANTS)) {
    const options = { timeout: LONG.testMs, tags: name === 'two-phase-commit' ? [] : ['long'] }

    test(
      `a copy of ${name} passes, names the edit of its README, and passes once that is undone`,
      options,
      async () => {
        const cwd = projectFolder()
        await succeeds(sh(app, `npx faultline init --from ${name} edited`))
        const { file, from, to } = FIRST_EDITS[name]!
        expect(readFileSync(join(cwd, 'README.md'), 'utf8')).toContain(`-${from}\n+${to}`)
        const check = `npx faultline check ${name}.check.ts --expected --quick --workers 1`
        await succeeds(sh(cwd, check))

        const source = readFileSync(join(cwd, file), 'utf8')
        writeFileSync(join(cwd, file), source.replace(from, to))
        const { code, stdout, stderr } = await sh(cwd, 'npm run check -- --bail --workers 1')
        expect(code, stdout + stderr).toBe(1)
        expect(flowed(stdout)).toContain(`See ${file}:${source.split(from)[0]!.split('\n').length}.`)

        writeFileSync(join(cwd, file), source)
        const config = /Found: config ([^\s,;]+)/.exec(flowed(stdout))![1]
        const undone = await succeeds(sh(cwd, `${check} --config ${config}`))
        // A step that only the bug made possible cannot be followed, and its file then stays until a proof.
        expect(flowed(undone.stdout)).toMatch(/no longer fails|is kept: its step \d+ is no longer possible/)
      },
    )

    test(`a variant of ${name} that calls its original is explained by check, exhaust, Vitest and the page`, {
      ...options,
      tags: ['long'],
    }, async () => {
      const cwd = projectFolder()
      const write = (input: string): void => writeFileSync(join(cwd, 'mine.ts'), variantSource(handler, input))
      const target = `mine.ts --config ${handler.config} --workers 1`
      const check = `npx faultline check ${target} --expected --quick`
      write('state, message')
      await succeeds(sh(cwd, check))

      write(handler.broken)
      const failed = await sh(cwd, `${check} --bail --html page.html`)
      const [, report] = /id="report-gzip">([^<]*)/.exec(readFileSync(join(cwd, 'page.html'), 'utf8'))!
      expect(gunzipSync(Buffer.from(report!, 'base64')).toString()).toMatch(/"label":"DIFFERS".*?"step":\d/)
      const property = /VIOLATED: (.*?) \((always|step|finally|history)\)/.exec(flowed(failed.stdout))![1]!
      writeFileSync(
        join(cwd, 'mine.test.ts'),
        "import { testSuite } from 'faultline/vitest'\nimport { checks } from './mine.js'\ntestSuite(checks, { runs: 100, states: 0 })",
      )
      const searched = await sh(cwd, `npx faultline exhaust ${target} --property "${property}"`)
      const tested = await sh(cwd, `npx vitest run mine -t ' ${handler.config}:'`)
      for (const { code, stdout, stderr } of [failed, searched, tested]) {
        expect(code, stdout + stderr).toBe(1)
        expect(flowed(stdout + stderr)).toMatch(/\^ First difference: .*? See \S*mine\.ts:5\./)
      }

      write('state, message')
      await succeeds(sh(cwd, check))
    })
  }
}
