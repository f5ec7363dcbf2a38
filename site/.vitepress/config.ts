/** Configures VitePress. Loading this file copies the pages to a staging folder, where VitePress reads them. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { defineConfig } from 'vitepress'
import { accessibleTheme } from './accessibility.js'
import { BASE_PLACEHOLDER, makeRelocatable } from './base-path.js'
import { addNarrowFigures, narrowFigure } from './figures.js'
import { allowHomeLayout, HOME, HOME_FIGURE, homePage } from './home.js'
import { GITHUB_MARKDOWN, renderForSearch, renderLikeGitHub } from './markdown.js'
import { entriesOf, sidebarOf } from './navigation.js'
import { addPlaygroundButtons } from './playground-blocks.js'
import { findPublished, ROOT, stage } from './published.js'

const staging = join(ROOT, 'site/dist-staging')
const published = findPublished(['README.md', 'docs/README.md', HOME_FIGURE, narrowFigure(HOME_FIGURE)])
mkdirSync(staging, { recursive: true })
writeFileSync(join(staging, 'published.json'), JSON.stringify(published))
stage(published, join(staging, 'pages'))

const sidebar = sidebarOf(readFileSync(join(ROOT, 'docs/README.md'), 'utf8'))
const entries = entriesOf(sidebar)
writeFileSync(join(staging, 'pages', HOME), homePage(readFileSync(join(ROOT, 'README.md'), 'utf8'), entries))
const icon = readFileSync(new URL('theme/icon.svg', import.meta.url), 'base64')

export default defineConfig({
  title: 'Faultline',
  description: JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).description,
  lang: 'en',
  head: [['link', { rel: 'icon', href: `data:image/svg+xml;base64,${icon}` }]],
  base: BASE_PLACEHOLDER,
  srcDir: join(staging, 'pages'),
  outDir: join(staging, 'output'),
  cacheDir: join(staging, 'cache'),
  // This moves the site's data, which includes the base path, from every page into one script.
  metaChunk: true,
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    ...GITHUB_MARKDOWN,
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-default' },
    config(md) {
      renderLikeGitHub(md)
      addPlaygroundButtons(md)
      addNarrowFigures(md)
      allowHomeLayout(md)
    },
  },
  transformPageData({ relativePath, frontmatter }) {
    if (relativePath === HOME)
      Object.assign(frontmatter, { sidebar: false, aside: false, next: false, pageClass: 'front-page' })
  },
  themeConfig: {
    nav: entries,
    sidebar,
    search: {
      provider: 'local',
      options: {
        _render: renderForSearch,
        // The API reference's hundreds of short sections would otherwise outrank the guides.
        miniSearch: { searchOptions: { boostDocument: (id: string) => (id.includes('/reference/api/') ? 0.4 : 1) } },
      },
    },
  },
  // The search index is one large script.
  vite: { plugins: [accessibleTheme()], build: { chunkSizeWarningLimit: 4000 } },
  buildEnd({ outDir }) {
    makeRelocatable(outDir)
    copyFileSync(join(ROOT, 'site/node_modules/@fontsource/dejavu-mono/LICENSE'), join(outDir, 'font-licence.txt'))
  },
})
