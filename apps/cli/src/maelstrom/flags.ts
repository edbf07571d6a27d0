/** The flags of `maelstrom test`, with Maelstrom's names and units. */
import { type IsolationLevel, isolationLevels } from '@lockstep/check/isolation'
import type { TestOptions, TestSettings } from '@lockstep/maelstrom'
import {
  latencyDistributions,
  nemesisNames,
  topologyNames,
  workloadNames,
} from '@lockstep/maelstrom/internal'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { seed, integerBetween } from '../terminal/arguments.ts'

export interface TestFlags {
  readonly workload: TestSettings['workload']
  readonly bin: string
  readonly nodeCount: number
  readonly concurrency?: { readonly count: number; readonly isPerNode: boolean }
  readonly timeLimit: number
  readonly rate: number
  readonly latency: number
  readonly latencyDist: TestSettings['latencyDist']
  readonly nemesis?: TestSettings['nemesis']
  readonly nemesisInterval: number
  readonly topology?: TestSettings['topology']
  readonly availability?: number
  readonly consistencyModels?: readonly IsolationLevel[]
  readonly keyCount?: number
  readonly maxTxnLength?: number
  readonly maxWritesPerKey?: number
  readonly recoveryTime: number
  readonly initTimeout?: number
  readonly seed?: number
  readonly logStderr?: boolean
  readonly store: string
  readonly json?: boolean
}

export function addTestFlags(command: Command): Command {
  const choice = (flags: string, text: string, choices: readonly string[]): Option =>
    new Option(flags, text).choices(choices)
  return command
    .addOption(
      choice('-w, --workload <name>', 'what the clients do', workloadNames).default('lin-kv'),
    )
    .requiredOption(
      '--bin <command>',
      'your program: a file, or a command such as "java Main.java"',
    )
    .option('--node-count <number>', 'how many nodes run it', integerBetween(1, 100), 5)
    .option(
      '--concurrency <number>',
      'how many clients; 2n is two for each node (default: 1n)',
      clients,
    )
    .option('--time-limit <seconds>', 'how long the clients send requests', decimal(0.1, 3_600), 60)
    .option('--rate <number>', 'requests per second, of all clients', decimal(0.01, 100_000), 5)
    .option('--latency <ms>', 'the mean delay between servers', decimal(0, 60_000), 0)
    .addOption(
      choice('--latency-dist <name>', 'how delays vary', latencyDistributions).default('constant'),
    )
    .option('--nemesis <faults>', 'partition, kill, or both with a comma', listOf(nemesisNames))
    .option('--nemesis-interval <seconds>', 'the mean length of a fault', decimal(0.1, 3_600), 10)
    .addOption(
      choice('--topology <name>', 'the neighbours in broadcast; grid by default', topologyNames),
    )
    .option('--availability <share>', 'the share of requests that must succeed, or total', share)
    .option(
      '--consistency-models <levels>',
      'the isolation levels of transactions (default: strict-serializable)',
      listOf(isolationLevels),
    )
    .option('--key-count <number>', 'how many keys are in use at a time', integerBetween(1, 1_000))
    .option('--max-txn-length <number>', 'the most steps of a transaction', integerBetween(1, 100))
    .option('--max-writes-per-key <number>', 'when a key is retired', integerBetween(1, 1e9))
    .option('--recovery-time <seconds>', 'the pause before the final reads', decimal(0, 3_600), 10)
    .option('--init-timeout <seconds>', 'how long a node may take to start', decimal(0.1, 3_600))
    .option('--seed <number>', 'decides requests, faults and delays; random by default', seed)
    .option('--log-stderr', "also print the nodes' logs")
    .option('--store <directory>', 'where the files of the run go', '.lockstep/maelstrom')
    .option('--json', 'print one JSON document')
}

export function testOptionsOf(flags: TestFlags): TestOptions {
  const { nodeCount, concurrency } = flags
  return {
    workload: flags.workload,
    nodeCount,
    concurrency: concurrency && concurrency.count * (concurrency.isPerNode ? nodeCount : 1),
    timeLimitMs: flags.timeLimit * 1_000,
    rate: flags.rate,
    latencyMs: flags.latency,
    latencyDist: flags.latencyDist,
    nemesis: flags.nemesis,
    nemesisIntervalMs: flags.nemesisInterval * 1_000,
    topology: flags.topology,
    availability: flags.availability,
    consistencyModels: flags.consistencyModels,
    keyCount: flags.keyCount,
    maxTxnLength: flags.maxTxnLength,
    maxWritesPerKey: flags.maxWritesPerKey,
    recoveryMs: flags.recoveryTime * 1_000,
  }
}

function decimal(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text)
    if (/^\d*\.?\d+$/.test(text) && value >= min && value <= max) return value
    throw new InvalidArgumentError(`Give a number from ${min} to ${max}.`)
  }
}

function share(text: string): number {
  return text === 'total' ? 1 : decimal(0, 1)(text)
}

function clients(text: string): TestFlags['concurrency'] {
  return { count: integerBetween(1, 1_000)(text.replace(/n$/, '')), isPerNode: text.endsWith('n') }
}

function listOf(names: readonly string[]): (text: string) => readonly string[] {
  return (text) => {
    const list = text.split(',').map((name) => name.trim())
    if (list.every((name) => names.includes(name))) return list
    throw new InvalidArgumentError(`Choose from ${names.join(', ')}, with commas between them.`)
  }
}
