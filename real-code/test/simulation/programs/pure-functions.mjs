// Pure functions of `node:` modules, whose results must be the same in the sandbox and in Node.
import crypto from 'node:crypto'
import fs from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import { isBuiltin } from 'node:module'
import net from 'node:net'
import path from 'node:path'
import Stream from 'node:stream'
import url from 'node:url'
import util from 'node:util'
import v8 from 'node:v8'

function codeOf(action) {
  try {
    action()
  } catch (error) {
    return error.code ?? error.message
  }
}

export const main = () => ({
  addresses() {
    const list = new net.BlockList()
    list.addSubnet('192.0.2.0', 24)
    return ['192.0.2.1', '2001:db8::1', 'host'].map((each) => [net.isIP(each), net.isIPv6(each), list.check(each)])
  },
  http() {
    const agents = [new http.Agent({ keepAlive: true }), new https.Agent({ maxSockets: 3 })]
    return [
      agents.map(({ keepAlive, maxSockets, protocol, options }) => [
        keepAlive,
        maxSockets,
        protocol,
        options.keepAlive,
      ]),
      codeOf(() => http.validateHeaderName('a b')),
      http.METHODS instanceof Object,
    ]
  },
  features: () => ['watch' in fs, 'teleport' in fs, typeof fs.teleport, typeof net.Socket.prototype.connect],
  typeTests: () => [process.binding('util').isDate(new Date(0)), process.binding('util').isMap({})],
  ciphers() {
    const [key, iv] = [crypto.createSecretKey(Buffer.alloc(32, 1)), Buffer.alloc(12, 2)]
    const cipher = crypto.createCipheriv('aes-256-gcm', key, iv)
    const sealed = Buffer.concat([cipher.update('text'), cipher.final()])
    const decipher = crypto.createDecipheriv('aes-256-gcm', key, iv).setAuthTag(cipher.getAuthTag())
    return [
      [sealed.toString('hex'), decipher.update(sealed, undefined, 'utf8') + decipher.final('utf8')],
      [key instanceof crypto.KeyObject, key.type, key.export().length, codeOf(() => crypto.createPrivateKey('text'))],
      crypto.createHmac('sha256', key).update('text').digest('hex'),
    ]
  },
  streamBase: () => [Stream === Stream.Stream, Object.hasOwn(new Stream(), '_readableState')],
  others: () => [
    path.win32.join('a', '..', 'b', 'c'),
    url.urlToHttpOptions(new URL('http://shop:81/a?b')).path,
    util.parseArgs({ args: ['-v'], options: { v: { type: 'boolean' } } }).values.v,
    v8.deserialize(v8.serialize(new Map([[1, [2]]]))).get(1),
    isBuiltin('fs'),
  ],
})
