/** Makes VitePress read Markdown as GitHub does, so that the same text serves the repository and the site. */
import { slug } from 'github-slugger'
import type { MarkdownOptions, MarkdownRenderer } from 'vitepress'
import { linkedPath, publishedName } from './published.js'

/** Without HTML and attribute lists, `<file>` and `{ a: 1 }` are text. */
export const GITHUB_MARKDOWN: MarkdownOptions = {
  html: false,
  attrs: { disable: true },
  anchor: { slugify: (title) => slug(title) },
}

export function renderLikeGitHub(md: MarkdownRenderer): void {
  hideComments(md)
  linkToPublishedFiles(md)
  // `v-pre` keeps Vue from evaluating `{{ }}`.
  const render = md.render.bind(md)
  md.render = (source, env) => `<div v-pre>${render(source, env)}</div>`
}

/** Generated sections are delimited by comments on lines of their own. */
function hideComments(md: MarkdownRenderer): void {
  md.block.ruler.before(
    'table',
    'comment',
    (state, line, _end, silent) => {
      if (!/^<!--.*-->$/.test(state.getLines(line, line + 1, state.blkIndent, false))) return false
      if (!silent) state.line = line + 1
      return true
    },
    { alt: ['paragraph', 'blockquote'] },
  )
}

function linkToPublishedFiles(md: MarkdownRenderer): void {
  md.core.ruler.push('published-files', ({ tokens, env }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      const attribute = token.type === 'image' ? 'src' : 'href'
      const href = token.attrGet(attribute) ?? ''
      const path = linkedPath(env.relativePath, href)
      // VitePress adds the base path to addresses that start with a slash.
      if (path !== undefined) token.attrSet(attribute, `/${publishedName(path)}${href.replace(/^[^#]*/, '')}`)
    }
  })
}
