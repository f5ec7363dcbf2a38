/** Errors that leave a method: which violate a property, which get a note, and which are ordinary failures. */
import { expect, test } from 'vitest'
import { observedValues, outcomesAfter, searchSimulation, simulateSource } from '../test/simulation/inline-program.js'

const UNCAUGHT = 'no error is uncaught'
const OPTIONS = { cluster: { app: 1, db: 1 }, services: ['db'], workload: [[{ f: 'run' }]] }

const programWith = (body: string) => `class Invalid extends TypeError {}
  export const db = () => ({ get: () => 1, typo: (row) => row.itmes.length, deny() { throw new TypeError('no') }, fetch() { throw new Error('down') } })
  export const app = ({ call }) => ({ async run() { ${body} } })`

function outcomeOf(body: string, checks = {}): string {
  const { verdicts, notes } = searchSimulation(simulateSource(programWith(body), { ...OPTIONS, checks }))
  return verdicts[UNCAUGHT] === 'invalid' ? 'violation' : notes.includes('method-error') ? 'note' : 'nothing'
}

test.each([
  ['missing()', 'violation'],
  ["(await call('db', 'get')).a.b", 'violation'],
  ['Object.keys(undefined)', 'violation'],
  ['try { Temporal.PlainDate.from({ year: 2026 }) } catch (error) { return error.message }', 'nothing'],
  ['try { Temporal.Now.instant() + 1 } catch (error) { return error.message }', 'violation'],
  ['(function f() { return f() + 1 })()', 'violation'],
  ["await call('db', 'typo', {}).catch(() => 0)", 'violation'],
  ['try { null.a } catch (error) { console.error(error) }', 'violation'],
  ["console.error(new TypeError('bad input')); null.a", 'violation'],
  ["try { null.a } catch (cause) { throw new Error('failed', { cause }) }", 'violation'],
  ['await Promise.any([(async () => missing())()])', 'violation'],
  ['try { null.a } catch (error) { return { ok: false, error } }', 'violation'],
  ['try { missing() } catch (err) { console.warn({ err }) }', 'violation'],
  ["throw new Error('failed', { cause: new TypeError('bad input') })", 'nothing'],
  ["console.log(new TypeError('bad input'), { get a() { throw 1 } })", 'nothing'],
  ["try { null.a } catch (error) { console.log('failed: ' + error.message) }", 'violation'],
  ['try { null.a } catch ({ message }) { console.info({ message }) } finally { console.log(1) }', 'violation'],
  ['try { ({})["a"]() } catch (error) { process.stdout.write(JSON.stringify([error.stack])) }', 'violation'],
  ['try { missing() } catch (error) { process.stderr.write(Buffer.from(String(error))) }', 'violation'],
  ["try { missing() } catch (error) { process.getBuiltinModule('fs').writeSync(1, error.message) }", 'violation'],
  ["try { missing() } catch (error) { await call('db', 'get'); console.log(error.message) }", 'violation'],
  ['await (async () => missing())().catch((error) => console.log(error.message))', 'violation'],
  ['console.log((await Promise.allSettled([(async () => missing())()]))[0].reason.message)', 'violation'],
  ["try { missing() } catch (error) { throw new Error('failed: ' + error.message) }", 'violation'],
  ["try { missing() } catch (error) { await call('db', 'get', error.message) }", 'violation'],
  ['try { missing() } catch (error) { console.log(JSON.stringify({ error })) }', 'violation'],
  ["try { missing() } catch (error) { console.log(new Map([['error', error]])) }", 'violation'],
  ['try { missing() } catch (error) { console.assert(false, error) }', 'violation'],
  ['try { [][0].length } catch ({ message }) { console.log(message.slice(0, 40)) }', 'violation'],
  ['try { missing() } catch (error) { console.assert(true, error) }', 'nothing'],
  ['try { null.a } catch ({ message }) { console.log(encodeURIComponent(message.toUpperCase())) }', 'violation'],
  ["try { missing() } catch { console.log('using the fallback') }", 'nothing'],
  ["console.log('missing is not defined')", 'nothing'],
  ["try { JSON.parse('{') } catch (error) { console.log(error.message) }", 'nothing'],
  ["await fetch('http://db/').catch((error) => console.log(error.stack))", 'nothing'],
  ["throw new TypeError('x is not a function')", 'note'],
  ["throw structuredClone(new TypeError('on purpose'))", 'note'],
  ["throw TypeError('x is not a function')", 'note'],
  ["throw new ReferenceError('x is not defined')", 'note'],
  ["throw new Invalid('no')", 'note'],
  ["await call('db', 'deny')", 'note'],
  ["new URL('no scheme')", 'note'],
  ["JSON.parse('{')", 'note'],
  ["console.error('in a handler:', new TypeError('x is not a function'))", 'note'],
  ["throw new Error('declined')", 'nothing'],
  ["await fetch('http://db/')", 'nothing'],
  ['try { null.a } catch {}', 'nothing'],
])('%s: %s', (body, outcome) => {
  expect(outcomeOf(body)).toBe(outcome)
})

test('a programming error that is not checked still gets a note', () => {
  expect([{ programmingErrors: false }, { uncaught: false }].map((checks) => outcomeOf('missing()', checks))).toEqual([
    'note',
    'note',
  ])
})

test('the explanation names the method and the line', () => {
  const { traces } = searchSimulation(simulateSource(programWith("await call('db', 'typo', {})"), OPTIONS))
  expect(traces[UNCAUGHT]!.why).toEqual([
    "@2, db has a programming error in typo: TypeError: Cannot read properties of undefined (reading 'length') (program.js:2)",
  ])
})

test('errors of the engine and of the program have the same classes', () => {
  const body = `let raised
    try { null.a } catch (error) { raised = error }
    const made = new TypeError('x', { cause: 1 })
    return [raised.constructor === TypeError, raised instanceof TypeError, made instanceof Error, new Invalid() instanceof Invalid,
      TypeError.name, made.cause, String(made), made.stack.split('\\n').length]`
  expect(observedValues(simulateSource(programWith(body), OPTIONS), outcomesAfter(1))).toEqual([
    'ok [true,true,true,true,"TypeError",1,"TypeError: x",2]',
  ])
})
