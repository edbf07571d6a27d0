/** Goes through the settings that Apache ZooKeeper's own classes name. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { optionsOf, Settings } from '../../src/zookeeper/zoo-cfg.ts'
import { hasCurator } from '../zookeeper/programs.ts'

/** The system properties of all classes, and the keys that `QuorumPeerConfig` compares a line of `zoo.cfg` with. */
const namesInJar = () =>
  inDirectory(async (cwd) => {
    execFileSync('jar', ['xf', '/usr/share/java/zookeeper.jar'], { cwd })
    const files = readdirSync(cwd, { recursive: true, encoding: 'utf8' })
    const namesIn = (ending: string, pattern: RegExp) =>
      files
        .filter((file) => file.endsWith(ending))
        .flatMap((file) => [...readFileSync(join(cwd, file), 'latin1').matchAll(pattern)])
        .map(([, name]) => name!)
    return new Set([
      ...namesIn('.class', /\0.zookeeper\.([\w.-]+)/gs),
      ...namesIn('QuorumPeerConfig.class', /\0.((?:ssl|secure|quorum\.)[\w.]+)/gs),
    ])
  })

/** Settings about access whose absence lets nobody in, each group with its reason. */
const harmless = [
  // They grant rights, or add a scheme whose ACLs are refused here.
  /^(skipACL|authProvider\.|X509Auth|SASLAuth|letAnySasl|ensembleAuthName|quorum\.auth\.enableSasl)/,
  // They configure SASL or TLS, which only a refused setting could demand.
  /^(ssl\.|sslAuthProp|sslQuorumReload|sasl\.|security\.auth_to_local|allowSaslFailedClients|enforce\.auth\.schemes)/,
  /^quorum\.auth\.(kerberos|learner|server)\./,
  // They are about the port for TLS, which does not open, or about clients.
  /^(secureClientPort|netty\.server\.earlyDropSecure|client\.secure)/,
  // The leader checks each ACL anyway.
  /^enableEagerACLCheck$/,
]

test.runIf(hasCurator())('no setting that restricts access is ignored', async () => {
  const names = [...(await namesInJar())]
  expect(names).toEqual(expect.arrayContaining(['sslQuorum', 'enforce.auth.enabled', 'snapCount']))
  const isIgnored = (name: string) => {
    const settings = new Settings(new Map([[name, 'true']]))
    try {
      optionsOf(settings, () => '1')
    } catch (error) {
      if (!String(error).includes(name)) throw error
    }
    return settings.left.includes(name)
  }
  const ofAccess = names.filter(isIgnored).filter((name) => /auth|sasl|ssl|secur|acl/i.test(name))
  expect(ofAccess.filter((name) => !harmless.some((one) => one.test(name)))).toEqual([])
})
