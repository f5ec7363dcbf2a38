/** Writes the home page. Its first sentence, model and bugs come from the README, where tests check them. */
import type { MarkdownRenderer } from 'vitepress'
import { BASE_PLACEHOLDER } from './base-path.js'
import type { Entry } from './navigation.js'

export const HOME = 'index.md'
export const HOME_FIGURE = 'docs/images/runs/payments.svg'

const WAYS_TO_START = `
- [Check a model](docs/guide/tutorial.md) Write a protocol as state machines, find its bug and prove the fix.
- [Check real code](docs/real-code/async-code.md) Run async TypeScript and its libraries under simulated faults.
- [Check a real system](docs/real-systems/recording.md) Record a database under faults, and check its history.
`

/** Returns Markdown. The playground is outside the repository, so the entries are HTML. */
export function homePage(readme: string, entries: readonly Entry[]): string {
  const part = (pattern: RegExp): string => {
    const text = pattern.exec(readme)?.[0]
    if (text === undefined) throw new Error(`Expected ${pattern} in README.md, for the home page`)
    return text
  }
  const links = entries.map(
    ({ text, link, target }) =>
      `<a href="${BASE_PLACEHOLDER}${link.slice(1)}"${target ? ` target="${target}"` : ''}>${text}</a>`,
  )
  return [
    part(/^# .*\n\n.*/),
    `<nav class="entries" aria-label="Where to start">${links.join('')}</nav>`,
    '**A shop retries a charge.** From this model, Faultline finds the shortest run in which the bank charges twice.',
    '<div class="example">',
    '<div class="found">',
    `![The charge arrives, the retry timer fires, and the second charge arrives](${HOME_FIGURE})`,
    '</div>',
    part(/^```ts playground\n.*?^```$/ms),
    '</div>',
    '## Ways to start',
    '<div class="ways">',
    WAYS_TO_START,
    '</div>',
    '[Install it](README.md#install-it-in-your-project), or read the [overview](README.md), with limits and benchmarks.',
    '## Bugs found',
    part(/^\| software \|.*(?:\n\|.*)+/m),
    'See [the full list](docs/examples/bugs-found.md). A test reproduces each bug by running the published code.',
  ].join('\n\n')
}

/** HTML is text on every other page. On the home page, a line that starts with a `div` or `nav` tag is markup. */
export function allowHomeLayout(md: MarkdownRenderer): void {
  md.block.ruler.before('table', 'home-layout', (state, line) => {
    const text = state.getLines(line, line + 1, state.blkIndent, false)
    if (state.env.relativePath !== HOME || !/^<\/?(div|nav)\b/.test(text)) return false
    state.push('html_block', '', 0).content = text
    state.line = line + 1
    return true
  })
}
