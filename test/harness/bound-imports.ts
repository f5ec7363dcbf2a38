/**
 * Vitest reads an imported name through a getter on every use, which V8 cannot inline, so searches and checkers run
 * slower than in the build. This plugin reads each name once. That is safe because no module exports a `let`, and the
 * linter rejects import cycles.
 */
import type { Plugin } from 'vitest/config'

export const boundImports: Plugin = {
  name: 'bound-imports',
  enforce: 'post',
  transform(code, id) {
    if (!/\.tsx?$/.test(id)) return undefined
    let bound = code
    for (const node of this.parse(code).body.toReversed()) {
      if (node.type !== 'ImportDeclaration' || node.specifiers.length === 0) continue
      if (node.source.value === 'vitest' || node.specifiers.some(({ type }) => type !== 'ImportSpecifier')) continue
      const { start, end } = node
      const written = code.slice(start, end)
      // Keep the names on their lines, so that the source map stays valid.
      const names = written.slice(written.indexOf('{'), written.lastIndexOf('}') + 1).replaceAll(' as ', ': ')
      const whole = `imported${start}`
      bound = `${bound.slice(0, start)}import * as ${whole} from ${node.source.raw}; const ${names} = ${whole};${bound.slice(end)}`
    }
    return { code: bound, map: null }
  },
}
