/** A serialisable reference to a sequential specification, which workers resolve. */

import type { FormatDefaults } from '../../checkers/history/index.js'
import { type SequentialSpecification, specificationNamed } from '../../checkers/index.js'
import { isModelFile } from '../loading/model-specifier.js'

export type SpecificationReference =
  { readonly file: string } | { readonly name: string; readonly options: FormatDefaults }

/** Returns `undefined` for an unknown name. Throws `UsageError` for a file that exports no specification. */
export async function specificationOf(reference: SpecificationReference): Promise<SequentialSpecification | undefined> {
  if ('name' in reference) return specificationNamed(reference.name, reference.options)
  const { loadSpecification } = await import('./load-specification.js')
  return (await loadSpecification(reference.file)) as SequentialSpecification
}

/** The specification that `--model` names, if that is a file. A history is read for it. */
export const ownSpecificationOf = async (model: string | undefined): Promise<SequentialSpecification | undefined> =>
  model !== undefined && isModelFile(model) ? specificationOf({ file: model }) : undefined
