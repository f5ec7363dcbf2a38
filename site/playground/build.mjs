/** Builds the playground as static files. It needs a build of the project, for the search engine and the viewer. */
import { createHash } from 'node:crypto'
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { collectLicences } from '../../tools/licences.mjs'
import { BROWSER, build, bundleWorker, ROOT } from './bundle-worker.mjs'
import { playgroundSourcesOf } from './sources.ts'

const at = (path) => join(import.meta.dirname, path)
const read = (path) => readFileSync(at(path), 'utf8')

/** The models marked for the playground: that of the README, then those of the manual in the order of its index. */
function examples() {
  const pages = new Map(
    [...read('../../docs/README.md').matchAll(/^- \[(.+?)\]\(([\w/-]+\.md)\)/gm)].map(([, title, page]) => [
      page,
      title,
    ]),
  )
  return [['../README.md', 'Payments'], ...pages].flatMap(([page, title]) => {
    return playgroundSourcesOf(read(`../../docs/${page}`)).map((source, i) => {
      const [, file] = /^\/\/ (\S+)\.ts\n/.exec(source)
      // A page of the tour is named after its first model, and a topic is not.
      const isNamedByPage = i === 0 && !page.startsWith('topics/')
      return { title: isNamedByPage ? title : file[0].toUpperCase() + file.slice(1).replaceAll('-', ' '), source }
    })
  })
}

async function bundle(options) {
  const { outputFiles, metafile } = await build({
    ...BROWSER,
    absWorkingDir: ROOT,
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    ...options,
  })
  return { text: outputFiles[0].text, inputs: Object.keys(metafile.inputs) }
}

const digest = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`

/** A document for a sandboxed frame. Its policy allows nothing but `rules`. */
function frame(title, rules, body) {
  const policy = ["default-src 'none'", ...rules, "base-uri 'none'", "form-action 'none'"].join('; ')
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
</head>
<body>
${body}
</body>
</html>
`
}

function viewerFrame(loader, name) {
  const script = read(`../../dist/viewer/${name}.js`)
  const style = read(`../../dist/viewer/${name}.css`) + read('frames/viewer.css')
  const rules = [`script-src ${digest(loader)} ${digest(script)}`, `style-src ${digest(style)}`, 'img-src data:']
  const scripts = `<script type="text/plain" id="viewer">${script}</script>\n<script>${loader}</script>`
  return frame('Counterexample', rules, `<style>${style}</style>\n<div id="app"></div>\n${scripts}`)
}

export async function buildPlayground(outDir) {
  const [worker, page, style, sandbox, viewer] = await Promise.all([
    bundleWorker(),
    bundle({ entryPoints: [at('page/main.ts')], define: { EXAMPLES: JSON.stringify(examples()) } }),
    bundle({
      stdin: { contents: '@import "./page.css"; @import "./editor.css";', loader: 'css', resolveDir: at('page') },
    }),
    bundle({ entryPoints: [at('frames/sandbox.ts')] }),
    bundle({ entryPoints: [at('frames/viewer.ts')] }),
  ])
  const workerRules = [`script-src ${digest(sandbox.text)} blob: 'unsafe-eval'`, 'worker-src blob:']
  const files = {
    'page.js': page.text,
    'page.css': style.text,
    'runner.js': worker.runner,
    'libraries.js': worker.libraries,
    'immutable.js': worker.immutable,
    'sandbox.html': frame('Sandbox', workerRules, `<script>${sandbox.text}</script>`),
    'trace.html': viewerFrame(viewer.text, 'page'),
    'machine.html': viewerFrame(viewer.text, 'recorded'),
    'LICENSE.txt': `${collectLicences(ROOT, [...worker.inputs, ...page.inputs])}\n\n${read('../../dist/viewer/LICENSE.txt')}`,
  }
  mkdirSync(outDir, { recursive: true })
  copyFileSync(at('index.html'), join(outDir, 'index.html'))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(outDir, name), text)
}
