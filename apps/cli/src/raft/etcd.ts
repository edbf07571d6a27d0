import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readSecret } from '@lockstep/cluster/internal/server'
import { NodeLog } from '@lockstep/cluster/log'
import { endingSignal } from '@lockstep/cluster/signals'
import { HostError } from '@lockstep/host'
import { InvalidOptionError } from '@lockstep/process/async'
import { type RunningEtcd, startEtcd, type StartEtcdOptions } from '@lockstep/raft/etcd'
import { journal } from '@lockstep/raft/internal/etcd'
import type { Command } from 'commander'
import { refuseMisplacedDisk } from '../terminal/misplaced-disk.ts'
import { enlargeHeap, limitHeapGrowth, releaseStartupMemory } from '../terminal/heap.ts'
import { printDiagnostic, printLine } from '../terminal/output.ts'
import { untilNodeEnds } from '../terminal/refused-node.ts'
import { UsageError } from '../terminal/usage.ts'
import { type EtcdFlags, etcdFlags, etcdOptionsOf } from './etcd-flags.ts'
import { ignoredVariables } from './etcd-variables.ts'

/** Tiny keys use more memory than the quota charges, and a member holds its old store while it receives a snapshot. */
const heapPerQuota = 3

export function addEtcd(program: Command): void {
  const etcd = program
    .command('etcd')
    .description("Runs one node of the Raft store for etcd's clients, with etcd's flags.")
  for (const flag of etcdFlags()) etcd.addOption(flag)
  etcd
    .addHelpText(
      'after',
      '\nExample:\n  lockstep etcd --data-dir data --listen-client-urls http://127.0.0.1:2379',
    )
    .action((flags: EtcdFlags) => untilNodeEnds(etcdCommand(flags)))
}

async function etcdCommand(flags: EtcdFlags): Promise<void> {
  const ignored = ignoredVariables(etcdFlags(), process.env)
  const options = etcdOptionsOf(flags)
  enlargeHeap(heapPerQuota * (flags.quotaBackendBytes ?? 0))
  limitHeapGrowth()
  releaseStartupMemory()
  if (existsSync(join(options.directory, 'member', 'wal'))) {
    throw new UsageError(
      `${options.directory} holds the data of a real etcd, which Lockstep cannot read. Choose another --data-dir, and copy the keys with 'etcdctl make-mirror'.`,
    )
  }
  const { name: id, logLevel: level } = flags
  await refuseMisplacedDisk(options.directory, [join(options.directory, 'n1')])
  const bootstrap = options.join !== true
  const log = new NodeLog({
    id,
    level,
    bootstrap,
    journal,
    write: printDiagnostic,
  })
  if (ignored.length > 0) log.warn('ignores these variables', { ignored })
  const secret = (await readSecret(flags.secretFile))?.text
  const shutdownSignal = endingSignal()
  const member = await startMember({
    ...options,
    secret,
    onEvent: log.onEvent,
    onWarning: log.warn,
  })
  warnOfMisconfiguration(member, options, log)
  printLine(`${id} is at ${member.address}`)
  printLine(`${id} serves etcd clients at ${member.endpoints.join(',')}`)
  void shutdownSignal.then(() => member.stop())
  const failure = await member.ended
  log.end(failure)
  if (failure !== undefined) throw failure
}

async function startMember(options: StartEtcdOptions): Promise<RunningEtcd> {
  try {
    return await startEtcd(options)
  } catch (error) {
    if (error instanceof HostError && error.code === 'no-secret') {
      throw new UsageError(
        'Other machines could reach the peer URL, and change the cluster. Give all members --peer-cert-file, --peer-key-file and --peer-trusted-ca-file, or the same --secret-file.',
      )
    }
    const isMisuse =
      error instanceof InvalidOptionError ||
      (error instanceof HostError && error.code === 'port-taken')
    throw isMisuse ? new UsageError(error.message) : error
  }
}

function warnOfMisconfiguration(
  member: RunningEtcd,
  options: StartEtcdOptions,
  log: NodeLog,
): void {
  const { clientTls, peers = {}, advertiseClientUrls = member.endpoints } = options
  const requiresCertificates = clientTls?.clientCertAuth ?? clientTls?.ca !== undefined
  for (const url of member.endpoints) {
    const isLocal = /\/\/(localhost|127\.[\d.]+|\[::1\]):/.test(url)
    if (isLocal || (requiresCertificates && url.startsWith('https'))) continue
    log.warn('gives full access to everybody who reaches it', { url })
  }
  for (const url of advertiseClientUrls.filter((one) => /\/\/(0\.0\.0\.0|\[::\]):/.test(one))) {
    log.warn('advertises a URL that clients cannot dial: give --advertise-client-urls', { url })
  }
  const { voters, addresses } = member.view()
  const lost = voters.filter(
    (id) => !Object.hasOwn(peers, id) && !addresses.some((one) => one.id === id),
  )
  if (lost.length > 0)
    log.warn('cannot reach the members that --initial-cluster leaves out', { lost })
}
