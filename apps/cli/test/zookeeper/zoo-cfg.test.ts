import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { heapBytesOf, propertiesOf, systemPropertiesOf } from '../../src/zookeeper/properties.ts'
import { optionsOf, Settings } from '../../src/zookeeper/zoo-cfg.ts'
import { settingsFrom } from '../../src/zookeeper/zookeeper.ts'

function read(text: string, myId = '2') {
  const settings = new Settings(propertiesOf(text))
  return { ...optionsOf(settings, () => myId), ignored: settings.left, said: settings.adjustments }
}

test("properties have Java's separators, comments, escapes and continued lines", () => {
  const text = '\ufeffa=1 \r\n# b=2\\\n c : x=y\n!d\ne  C\\:\\\\zk\\\\\nf=1,\\\n   2\ng\na=\\u952e'
  const expected = { a: '键', c: 'x=y', e: 'C:\\zk\\', f: '1,2', g: '' }
  expect(Object.fromEntries(propertiesOf(text))).toEqual(expected)
})

test('an ensemble has its roles and addresses, and what has no effect is named', () => {
  const lines = [
    'tickTime=500',
    'syncLimit=4',
    'initLimit=10',
    'maxSessionTimeout=-1',
    'jute.maxbuffer=0x1000',
    'zookeeper.enforceQuota=TRUE',
    '4lw.commands.whitelist: ruok, mntr',
    'server.1=zk-1.example:2888:3888;2181',
    'server.2=[::1]:2889:3889:participant;[::1]:2182',
    'server.3=127.0.0.1:2890:3890:observer',
    '__proto__=1',
  ]
  expect(read(lines.join('\n'))).toMatchObject({
    host: '::1',
    port: 2182,
    maxBuffer: 4096,
    enforceQuota: true,
    fourLetterWords: ['ruok', 'mntr'],
    config: { initLimitMs: 5000, syncLimitMs: 2000 },
    ensemble: {
      id: 'n2',
      peers: { n1: 'zk-1.example:2888', n2: '[::1]:2889', n3: '127.0.0.1:2890' },
      observers: ['n3'],
    },
    ignored: ['__proto__'],
  })
})

test('values that ZooKeeper takes start the server, which says what holds', () => {
  const text = 'jute.maxbuffer=4194304\nminSessionTimeout=0\nserver.1=a:2888:3888;\nsslQuorum=false'
  expect(read(text)).toMatchObject({
    maxBuffer: 1_048_575,
    config: { sessionMinMs: 1 },
    ignored: [],
    said: [
      'The setting minSessionTimeout=0 is clamped to 1.',
      'The setting jute.maxbuffer=4194304 is clamped to 1048575.',
    ],
  })
})

test("the variables of zkServer.sh give ZooKeeper's properties, and no others", () => {
  const variables = {
    SERVER_JVMFLAGS: '-Xmx1g -Dzookeeper.enforceQuota=true -Dfile.encoding=UTF-8',
    JVMFLAGS: '-Djute.maxbuffer=2048',
  }
  expect([...systemPropertiesOf(variables)]).toEqual([
    ['zookeeper.enforceQuota', 'true'],
    ['jute.maxbuffer', '2048'],
  ])
  expect([heapBytesOf(variables), heapBytesOf({})]).toEqual([2 ** 30, 0])
})

test('an empty setting is not set, so an empty address does not mean all interfaces', () => {
  const optionsIn = (text: string) => optionsOf(new Settings(propertiesOf(text)), () => '1')
  const empty = 'clientPortAddress=\nenforceQuota=\nDigestAuthenticationProvider.superDigest='
  expect(optionsIn(empty)).toStrictEqual(optionsIn(''))
})

test.each([
  ['tickTime=2000 # ms', 'tickTime'],
  ['clientPort=70000', 'clientPort'],
  ['enforceQuota=yes', 'enforceQuota'],
  ['server.1=a:2888', 'server.1'],
  ['server.1=a:1:2\nserver.3=b:1:2', 'myid'],
  ['sessionRequireClientSASLAuth=true', 'sessionRequireClientSASLAuth'],
  ['zookeeper.enforce.auth.enabled=yes', 'enforce.auth.enabled'],
  ['requireClientAuthScheme=sasl', 'requireClientAuthScheme'],
  ['sslQuorum=true', 'sslQuorum'],
  ['quorum.auth.serverRequireSasl=true', 'serverRequireSasl'],
  ['DigestAuthenticationProvider.enabled=false', 'DigestAuthenticationProvider.enabled'],
])('%j is refused by name', (text, name) => {
  expect(() => read(text)).toThrow(name)
})

test('-D wins, also if the variables and the file spell its name differently', () => {
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('JVMFLAGS', '-Dzookeeper.4lw.commands.whitelist=*')
  const settings = settingsFrom(undefined, ['zookeeper.4lw.commands.whitelist=srvr'])
  expect(settings.text('4lw.commands.whitelist')).toBe('srvr')
})

test('dynamicConfigFile can come from -D, and is not set if it is empty', () => {
  expect(() => settingsFrom(undefined, ['dynamicConfigFile=missing.cfg'])).toThrow('missing.cfg')
  expect(settingsFrom(undefined, ['dynamicConfigFile=']).left).not.toContain('dynamicConfigFile')
})

test('an address may have brackets and a number a sign, as in Java', () => {
  expect(read('clientPortAddress=[::1]\nmaxClientCnxns=+60')).toMatchObject({
    host: '::1',
    maxClientCnxns: 60,
  })
})

test('a file in GBK causes a warning, unless only its comments are not ASCII', async () => {
  const directory = await temporaryDirectory('lockstep-zoo-cfg-')
  onTestFinished(() => directory.remove())
  const file = join(directory.path, 'zoo.cfg')
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => written.mockRestore())
  const gbk = '\xca\xfd\xbe\xdd'
  await writeFile(file, `# ${gbk}\ndataDir=data`, 'latin1')
  expect(settingsFrom(file, []).text('dataDir')).toBe('data')
  expect(written).not.toHaveBeenCalled()
  await writeFile(file, `dataDir=${gbk}`, 'latin1')
  settingsFrom(file, [])
  expect(String(written.mock.calls[0]?.[0])).toContain('is not valid UTF-8')
})
