/** Makes VitePress read Markdown as GitHub does, so that the same text serves the repository and the site. */
import { slug } from 'github-slugger'
import type { DefaultTheme, MarkdownOptions, MarkdownRenderer } from 'vitepress'
import { BASE_PLACEHOLDER } from './base-path.js'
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
  md.core.ruler.push('default-language', ({ tokens }) => {
    for (const token of tokens) if (token.type === 'fence') token.info ||= 'text'
  })
  // As a string, a page is not compiled as a Vue template, which is slow and would evaluate `{{ }}`.
  const render = md.render.bind(md)
  md.render = (source, env) => `<div v-html="${md.utils.escapeHtml(JSON.stringify(render(source, env)))}"></div>`
}

/** Returns the HTML of a page for the search index. */
export const renderForSearch: NonNullable<DefaultTheme.LocalSearchOptions['_render']> = (source, env, md) =>
  // The index has no use for highlighting.
  md.renderer.render(md.parse(source, env), { ...md.options, highlight: null }, env)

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
      if (path === undefined) continue
      // VitePress adds the base path to links, but not to images.
      const base = token.type === 'image' ? BASE_PLACEHOLDER : '/'
      token.attrSet(attribute, base + publishedName(path) + href.replace(/^[^#]*/, ''))
    }
  })
}
