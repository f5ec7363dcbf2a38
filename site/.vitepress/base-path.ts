/**
 * Makes one build work under any base path. VitePress needs the base path at build time, so it gets a placeholder.
 * In HTML and CSS, the placeholder then becomes a relative path. In scripts, it becomes the global `siteBase`, which
 * each page computes from its own address.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, extname, join, relative, sep } from 'node:path'
import { parse, type Token, tokTypes } from 'acorn'

export const BASE_PLACEHOLDER = '/__site_base__/'

function relocateScript(code: string): string {
  const tokens: Token[] = []
  parse(code, { ecmaVersion: 'latest', sourceType: 'module', onToken: tokens })
  let result = ''
  let copied = 0
  for (const { type, start, end } of tokens) {
    const text = code.slice(start, end)
    if (!text.includes(BASE_PLACEHOLDER)) continue
    result += code.slice(copied, start)
    copied = end
    if (type === tokTypes.string) result += `(${text.replaceAll(BASE_PLACEHOLDER, `${text[0]}+siteBase+${text[0]}`)})`
    else if (type === tokTypes.template) result += text.replaceAll(BASE_PLACEHOLDER, `\${siteBase}`)
    else throw new Error(`Expected the base path only in strings and templates, got ${text}`)
  }
  return result + code.slice(copied)
}

function relocatePage(html: string, top: string): string {
  // VitePress compares the base path with decoded addresses.
  const script = `<script>window.siteBase = decodeURI(new URL('${top}', location.href).pathname)</script>`
  return html.replaceAll(BASE_PLACEHOLDER, top).replace('<title>', `${script}<title>`)
}

export function makeRelocatable(output: string): void {
  // A server would send this page for addresses of any depth, so it could not find its scripts.
  rmSync(join(output, '404.html'))
  for (const name of readdirSync(output, { recursive: true, encoding: 'utf8' })) {
    const extension = extname(name)
    if (!['.html', '.css', '.js'].includes(extension)) continue
    const file = join(output, name)
    const text = readFileSync(file, 'utf8')
    if (!text.includes(BASE_PLACEHOLDER)) continue
    const top = `${relative(dirname(file), output).replaceAll(sep, '/') || '.'}/`
    if (extension === '.js') writeFileSync(file, relocateScript(text))
    else writeFileSync(file, extension === '.html' ? relocatePage(text, top) : text.replaceAll(BASE_PLACEHOLDER, top))
  }
}
