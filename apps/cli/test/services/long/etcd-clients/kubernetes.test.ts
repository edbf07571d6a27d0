import { generateKeyPairSync, randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import {
  findProgram,
  freePorts,
  hasOpenssl,
  isAvailable,
  selfSigned,
  ServerProcess,
} from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import {
  hasEtcdctl,
  type Member,
  patiently,
  run,
  scratch,
  startMembers,
} from '../../etcd/members.ts'

const hasKubernetes = isAvailable(
  'kubernetes',
  ['kube-apiserver', 'kube-controller-manager', 'kubectl'].every(
    (name) => findProgram(name) !== undefined,
  ),
  "Put conda-forge's kubernetes-server and kubernetes-client on the PATH.",
)

function launch(file: string, flags: Readonly<Record<string, string | number | undefined>>): void {
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`)
  const server = ServerProcess.launch({ file, arguments: args })
  onTestFinished(() => server.kill())
}

/** Starts an API server and the controllers, without nodes. One certificate serves every purpose. */
async function startControlPlane(members: readonly Member[], cert: string, key: string) {
  const [directory, [port]] = await Promise.all([scratch(), freePorts(1)])
  const [tokens, signing, kubeconfig] = ['tokens', 'signing', 'kubeconfig'].map((name) =>
    join(directory, name),
  ) as [string, string, string]
  const [token, server] = [randomBytes(16).toString('hex'), `https://127.0.0.1:${port}`]
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  await writeFile(signing, privateKey.export({ type: 'pkcs1', format: 'pem' }))
  await writeFile(tokens, `${token},tester,1,system:masters\n`)
  await writeFile(
    kubeconfig,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'test',
      clusters: [{ name: 'test', cluster: { server, 'certificate-authority': cert } }],
      users: [{ name: 'test', user: { token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace: 'shop' } }],
    }),
  )
  launch('kube-apiserver', {
    'etcd-servers': members.map(({ endpoint }) => endpoint).join(),
    'etcd-cafile': cert,
    'etcd-certfile': cert,
    'etcd-keyfile': key,
    'etcd-compaction-interval': '5s',
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'secure-port': port,
    'tls-cert-file': cert,
    'tls-private-key-file': key,
    'endpoint-reconciler-type': 'none',
    'service-cluster-ip-range': '10.96.0.0/24',
    'service-account-issuer': server,
    'service-account-key-file': signing,
    'service-account-signing-key-file': signing,
    'token-auth-file': tokens,
    'event-ttl': '5s',
    'lease-reuse-duration-seconds': 1,
  })
  const kubectl = (command: string, input?: unknown) =>
    run(
      'kubectl',
      [`--kubeconfig=${kubeconfig}`, `--cache-dir=${directory}`, ...command.split(' ')],
      JSON.stringify(input),
    )
  await expect.poll(() => kubectl('get --raw /readyz'), patiently).toBe('ok')
  launch('kube-controller-manager', {
    kubeconfig,
    'bind-address': '127.0.0.1',
    'secure-port': 0,
    controllers: 'deployment,replicaset,namespace,garbagecollector,serviceaccount',
    'flex-volume-plugin-dir': directory,
  })
  return kubectl
}

function configMaps(from: number, count: number): object {
  const item = (_: unknown, at: number) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `item-${from + at}` },
  })
  return { apiVersion: 'v1', kind: 'List', items: Array.from({ length: count }, item) }
}

test.runIf(hasKubernetes && hasEtcdctl() && hasOpenssl())(
  'a control plane of Kubernetes runs on three members with TLS, through a kill of the leader',
  { timeout: 600_000 },
  async () => {
    const { certFile: cert, keyFile: key, remove } = await selfSigned()
    onTestFinished(remove)
    const flagsFor = (whom: string) => [
      `--${whom}cert-file`,
      cert,
      `--${whom}key-file`,
      key,
      `--${whom}trusted-ca-file`,
      cert,
    ]
    const members = await startMembers(3, [...flagsFor(''), ...flagsFor('peer-')])
    const kubectl = await startControlPlane(members, cert, key)
    const count = async (what: string) =>
      (await kubectl(`get ${what} -o name`)).split('\n').length - 1
    expect(await kubectl('create namespace shop')).toContain('created')

    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'large' },
      data: { bytes: randomBytes(2 ** 20).toString('base64') },
    }
    const created = JSON.parse(await kubectl('create -o json -f -', secret))
    expect(await kubectl('create -f -', secret)).toContain('already exists')
    expect(await kubectl('label secret large size=large')).toContain('labeled')
    expect(await kubectl('replace -f -', created)).toContain('has been modified')
    expect(
      (await kubectl('get secret large -o jsonpath={.data.bytes}')) === secret.data.bytes,
    ).toBe(true)

    const path = `/api/v1/namespaces/shop/configmaps?resourceVersion=${created.metadata.resourceVersion}`
    const watched = kubectl(`get --raw ${path}&watch=1&timeoutSeconds=40`)
    await kubectl('apply -f -', configMaps(0, 40))
    const asked = [
      `--endpoints=${members.map(({ endpoint }) => endpoint).join()}`,
      `--cacert=${cert}`,
      `--cert=${cert}`,
      `--key=${key}`,
    ]
    const statuses = JSON.parse(
      await run('etcdctl', [...asked, 'endpoint', 'status', '-w', 'json']),
    )
    const leader = members[
      statuses.findIndex(({ Status }) => Status.leader === Status.header.member_id)
    ] as Member
    leader.child.kill('SIGKILL')
    await expect
      .poll(() => kubectl('apply -f -', configMaps(40, 40)), patiently)
      .not.toContain('failed')
    expect(await count('configmaps --chunk-size=9')).toBe(80)

    await kubectl('create deployment web --image=web --replicas=2')
    await expect.poll(() => count('pods'), patiently).toBe(2)
    await kubectl('scale deployment web --replicas=4')
    await expect.poll(() => count('pods'), patiently).toBe(4)
    await expect.poll(() => count('events'), patiently).toBe(0)
    await expect
      .poll(() => kubectl(`get --raw ${path}&resourceVersionMatch=Exact`), patiently)
      .toContain('too old')
    expect((await watched).match(/"ADDED"/g)).toHaveLength(80)
    expect(await kubectl('delete namespace shop')).toMatch(/^namespace "shop" deleted/)
    expect(await kubectl('get --raw /readyz')).toBe('ok')
  },
)
