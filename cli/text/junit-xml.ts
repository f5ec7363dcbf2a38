/**
 * Writes JUnit XML, in the dialect of Maven Surefire that CI servers read. Jenkins' xUnit plug-in rejects a file with any
 * attribute that its `junit-10.xsd` lacks, such as `skipped` of `testsuites` or `file` of `testcase`.
 */
import { maskText } from '../../kernel/base/secrets/index.js'

export interface JunitProblem {
  readonly element: 'failure' | 'error' | 'skipped'
  readonly type: string
  readonly message: string
  readonly details?: string
}

export interface JunitCase {
  readonly name: string
  /** Absent if the case passed. */
  readonly problem?: JunitProblem | undefined
  readonly output?: string | undefined
}

export interface JunitSuite {
  readonly name: string
  readonly file?: string | undefined
  readonly seconds: number
  readonly properties?: Readonly<Record<string, string | number>>
  readonly cases: readonly JunitCase[]
}

export function junitXml(suites: readonly JunitSuite[]): string {
  const { skipped: _, ...totals } = totalsOf(
    suites.flatMap(({ cases }) => cases),
    suites.reduce((sum, { seconds }) => sum + seconds, 0),
  )
  const root = element('testsuites', { name: 'faultline', ...totals }, suites.flatMap(suiteLines))
  return `${['<?xml version="1.0" encoding="UTF-8"?>', ...root].join('\n')}\n`
}

function suiteLines({ name, file, seconds, properties = {}, cases }: JunitSuite): string[] {
  const listed = Object.entries(properties).flatMap(([key, value]) => element('property', { name: key, value }, []))
  const caseLines = ({ name: caseName, problem, output }: JunitCase): string[] =>
    // The properties of a suite share their runs, and so its time.
    element('testcase', { classname: name, name: caseName, time: (seconds / cases.length).toFixed(3) }, [
      ...(problem === undefined ? [] : [problemLine(problem)]),
      ...(output ? [textElement('system-out', {}, output)] : []),
    ])
  return element('testsuite', { name, file, ...totalsOf(cases, seconds) }, [
    ...(listed.length === 0 ? [] : element('properties', {}, listed)),
    ...cases.flatMap(caseLines),
  ])
}

const problemLine = ({ element: tag, type, message, details = message }: JunitProblem): string =>
  textElement(tag, { message, type: tag === 'skipped' ? undefined : type }, details)

function totalsOf(cases: readonly JunitCase[], seconds: number): Attributes {
  const countOf = (tag: JunitProblem['element']): number =>
    cases.filter(({ problem }) => problem?.element === tag).length
  return {
    tests: cases.length,
    failures: countOf('failure'),
    errors: countOf('error'),
    skipped: countOf('skipped'),
    time: seconds.toFixed(3),
  }
}

type Attributes = Readonly<Record<string, string | number | undefined>>

const element = (tag: string, attributes: Attributes, children: readonly string[]): string[] =>
  children.length === 0
    ? [`<${tag}${attributesText(attributes)}/>`]
    : [`<${tag}${attributesText(attributes)}>`, ...children.map((line) => `  ${line}`), `</${tag}>`]

const textElement = (tag: string, attributes: Attributes, text: string): string =>
  `<${tag}${attributesText(attributes)}>${escapeXml(text, /[&<>\r]/g)}</${tag}>`

const attributesText = (attributes: Attributes): string =>
  Object.entries(attributes)
    .map(([name, value]) => (value === undefined ? '' : ` ${name}="${escapeXml(String(value), /[&<>"\t\n\r]/g)}"`))
    .join('')

/** XML 1.0 cannot represent these, even as references: most controls, unpaired surrogates, U+FFFE and U+FFFF. */
const NOT_XML = /[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu

const escapeXml = (text: string, special: RegExp): string =>
  maskText(text)
    .replace(NOT_XML, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .replace(special, (character) => `&#${character.charCodeAt(0)};`)
