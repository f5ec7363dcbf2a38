/** `node:os` of a machine that is the same everywhere: a Linux container with one processor. */
import { perNode, refuseApi, running } from '../core.js'
import { osMetrics } from './metrics.js'

export const osModule = {
  ...osMetrics,
  EOL: '\n',
  devNull: '/dev/null',
  arch: () => 'x64',
  availableParallelism: () => 1,
  cpus: () => [{ model: 'simulated', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
  endianness: () => 'LE',
  homedir: () => '/',
  // Programs use the host name to tell nodes apart. Like a container's, it changes with a restart.
  hostname: perNode(() => `host-${running.node.randomUint32().toString(16)}`),
  machine: () => 'x86_64',
  platform: () => 'linux',
  release: () => '6.0.0',
  tmpdir: () => '/tmp',
  type: () => 'Linux',
  userInfo: (options?: { encoding?: string }) =>
    /^utf-?8$/i.test(options?.encoding ?? 'utf8')
      ? { uid: 1000, gid: 1000, username: 'node', homedir: '/', shell: null }
      : refuseApi('os.userInfo with an encoding', 'os'),
  version: () => '#1 SMP',
}
