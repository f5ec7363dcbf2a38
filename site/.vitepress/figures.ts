/** Shows the drawn counterexamples in docs/images/runs/, each of which has a second layout for phones. */
import type { MarkdownRenderer } from 'vitepress'

export const isFigure = (path: string): boolean => /docs\/images\/runs\/[\w-]+\.svg$/.test(path)
export const narrowFigure = (path: string): string => path.replace(/svg$/, 'narrow.svg')

export function addNarrowFigures(md: MarkdownRenderer): void {
  const renderImage = md.renderer.rules.image!
  md.renderer.rules.image = (tokens, index, ...rest) => {
    const address = tokens[index]!.attrGet('src')!
    const image = renderImage(tokens, index, ...rest)
    if (!isFigure(address)) return image
    return `<picture><source media="(max-width: 639px)" srcset="${narrowFigure(address)}">${image}</picture>`
  }
}
