/** Selects the sections and code blocks of a Markdown text, which need not be a file of the repository. */

export interface CodeBlock {
  readonly language: string
  readonly text: string
}

export const blocksOf = (markdown: string): CodeBlock[] =>
  [...markdown.matchAll(/^```(\w+)(?: playground)?\n([\s\S]*?)^```/gm)].map(([, language, text]) => ({
    language: language!,
    text: text!,
  }))

/** Returns the section under a heading of the second level, with its subsections. */
export function sectionOf(markdown: string, heading: string): string {
  const section = markdown.split(/^## /m).find((each) => each.startsWith(`${heading}\n`))
  if (section === undefined) throw new Error(`expected a section "${heading}", got none`)
  return section
}
