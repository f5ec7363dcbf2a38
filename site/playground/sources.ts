/** Finds the models that a page of the manual marks for the playground. */

/** Returns the file that the last of these blocks is part of. A block that does not start with a file's name continues the one before it. */
export const fileEndingWith = (blocks: readonly string[]): string =>
  blocks.slice(blocks.findLastIndex((block) => /^\/\/ \S+\.ts\n/.test(block))).join('\n')

export function playgroundSourcesOf(markdown: string): string[] {
  const found = [...markdown.matchAll(/^```ts( playground)?\n(.*?)^```$/gms)]
  const blocks = found.map(([, , block]) => block!)
  return found.flatMap(([, mark], i) => (mark === undefined ? [] : fileEndingWith(blocks.slice(0, i + 1))))
}
