/** Derives the sidebar from the manual's index, and the links of the top bar from the sidebar. */
import type { DefaultTheme } from 'vitepress'
import { linkedPath, publishedName } from './published.js'

/** VitePress's router leaves a link with a `target` to the browser, which suits the playground, a separate application. */
export interface Entry {
  readonly text: string
  readonly link: string
  readonly target?: string
  readonly activeMatch?: string
}

/** The theme inserts titles as HTML. */
const titleOf = (markdown: string): string =>
  markdown.replaceAll('`', '').replaceAll('&', '&amp;').replaceAll('<', '&lt;')

function pagesOf(markdown: string): DefaultTheme.SidebarItem[] {
  return [...markdown.matchAll(/\[([^\]]+)\]\(([^)#]+\.md)\)/g)].map(([, title, path]) => ({
    text: titleOf(title!),
    link: `/${publishedName(linkedPath('docs/README.md', path!)!).replace(/\.md$/, '.html')}`,
  }))
}

/** An item that opens with a link is one page. One that opens with text, such as "Settings of A, B", is a group. */
function itemsOf(listItem: string): DefaultTheme.SidebarItem[] {
  const label = listItem.slice(0, listItem.indexOf('[')).replace(/( of|:)? $/, '')
  const pages = pagesOf(listItem)
  return label && pages.length > 1 ? [{ text: titleOf(label), collapsed: true, items: pages }] : pages.slice(0, 1)
}

export function sidebarOf(index: string): DefaultTheme.SidebarItem[] {
  const [, ...sections] = index.split(/^## /m)
  return sections.map((section, position) => ({
    text: titleOf(section.split('\n')[0]!),
    collapsed: position > 0,
    items: section.split(/^- /m).slice(1).flatMap(itemsOf),
  }))
}

export function entriesOf(sidebar: readonly DefaultTheme.SidebarItem[]): Entry[] {
  const tour = sidebar.find(({ text }) => text === 'Tour')?.items?.[0]?.link
  return [
    ...(tour === undefined ? [] : [{ text: 'Tour', link: tour, activeMatch: '^/docs/tour/' }]),
    { text: 'Playground', link: '/playground/index.html', target: '_self' },
    { text: 'Manual', link: '/docs/', activeMatch: '^/docs/(?!tour/)' },
  ]
}
