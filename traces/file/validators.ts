/**
 * Validates traces against their JSON Schemas. Compiling a schema takes longer than a small check, so the image replaces this
 * module by the compiled code (see tools/image.mjs). The build runs this file, which can therefore import no other source.
 */
import { Ajv2020, type CodeOptions, type ErrorObject, type ValidateFunction } from 'ajv/dist/2020.js'
import machine from '../machine-trace.schema.json' with { type: 'json' }
import protocol from '../trace.schema.json' with { type: 'json' }

export const TRACE_SCHEMAS = { protocol, machine }
export type TraceSchemaName = keyof typeof TRACE_SCHEMAS

export const createAjv = (code?: CodeOptions): Ajv2020 =>
  new Ajv2020({
    allErrors: true,
    discriminator: true,
    verbose: true,
    strictTypes: false,
    // These options cut schema compilation, which outweighs parsing, to a quarter. Tests validate the schemas themselves.
    validateSchema: false,
    meta: false,
    inlineRefs: false,
    code: { optimize: false, ...code },
  })

const compiled = new Map<TraceSchemaName, ValidateFunction>()

/** Compiles the schema on first use, because most commands never read a trace. */
export const validatorOf = (name: TraceSchemaName): { (value: unknown): boolean; errors?: ErrorObject[] | null } =>
  compiled.getOrInsertComputed(name, () => createAjv().compile(TRACE_SCHEMAS[name]))
