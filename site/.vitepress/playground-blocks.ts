/** Gives each code block that opens with "```ts playground" a button and a link that open it in the playground. */
import { deflateRawSync } from 'node:zlib'
import type { MarkdownRenderer } from 'vitepress'
import { fileEndingWith } from '../playground/sources.js'
import { BASE_PLACEHOLDER } from './base-path.js'

export function addPlaygroundButtons(md: MarkdownRenderer): void {
  const renderFence = md.renderer.rules.fence!
  md.renderer.rules.fence = (tokens, index, ...rest) => {
    const { info } = tokens[index]!
    const code = renderFence(tokens, index, ...rest)
    if (info.trim() !== 'ts playground') return code
    const earlier = tokens.slice(0, index + 1).filter((token) => /^ts( |$)/.test(token.info))
    const content = fileEndingWith(earlier.map((token) => token.content))
    const address = `${BASE_PLACEHOLDER}playground/index.html#model=${deflateRawSync(content).toString('base64url')}`
    const name = md.utils.escapeHtml(/^\/\/ (\S+)/.exec(content)?.[1] ?? 'model')
    return `<div class="editable" data-name="${name}">
      <div class="editable-actions">
        <button type="button" class="open-playground">Edit and check</button>
        <a href="${address}" target="_blank">Open in a full page</a>
      </div>
      ${code}
    </div>`
  }
}
