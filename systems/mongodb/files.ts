/** Where a replica set has its settings: `mongod.conf`, and the connection strings of its clients. */
import { yamlIn } from '../files/yaml.js'
import type { SettingLine } from '../system.js'

const CONNECTION = /\bmongodb(?:\+srv)?:\/\/[^\s"'`<>]+/g

/** Options of connection strings are told apart without regard to case. */
const WRITTEN = ['w', 'journal', 'readConcernLevel', 'readPreference', 'wtimeoutMS']

/** Of a file with a connection string nothing else counts: it is the program's, or its environment. */
export function readMongodbSettings(written: string, file: string): readonly SettingLine[] {
  const text = written.replace(/^[ \t]*(#|\/\/).*/gm, '')
  const connections = [...text.matchAll(CONNECTION)]
  if (connections.length === 0) return yamlIn(text, file)
  return connections.flatMap(({ 0: connection, index }) => {
    const line = text.slice(0, index).split('\n').length
    const options = new URLSearchParams(connection.split('?')[1]?.replaceAll('&amp;', '&') ?? '')
    return [...options].map(([name, value]) => ({
      name: WRITTEN.find((each) => each.toLowerCase() === name.toLowerCase()) ?? name,
      text: value,
      line,
    }))
  })
}
