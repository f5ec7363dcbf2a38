import { SaxesParser } from 'saxes'
import { expect, test } from 'vitest'
import { junitXml } from './junit-xml.js'

/** The attributes that `junit-10.xsd` of Jenkins' xUnit plug-in allows, for the elements that Faultline writes. */
const ALLOWED: Readonly<Record<string, string>> = {
  testsuites: 'name time tests failures errors',
  testsuite: 'name tests failures errors group time skipped timestamp hostname id package file log url',
  properties: '',
  property: 'name value',
  testcase: 'name time classname group',
  failure: 'type message',
  error: 'type message',
  skipped: 'type message',
  'system-out': '',
}

test("writes only the elements and attributes of Jenkins' schema", () => {
  const cases = (['failure', 'error', 'skipped'] as const).map((element) => ({
    name: element,
    problem: { element, type: 'violated', message: 'a message' },
    output: 'a warning',
  }))
  const elements = new Set<string>()
  const parser = new SaxesParser()
  parser.on('opentag', ({ name, attributes }) => {
    elements.add(name)
    expect(ALLOWED[name]?.split(' '), name).toEqual(expect.arrayContaining(Object.keys(attributes)))
  })
  parser.write(junitXml([{ name: 'a', file: 'a.check.ts', seconds: 1, properties: { seed: 1 }, cases }])).close()
  expect([...elements].sort()).toEqual(Object.keys(ALLOWED).sort())
})
