import type { WatchAnswer, WatchEvent } from '@lockstep/raft'
import type { Command } from 'commander'
import { integerBetween } from '../terminal/arguments.ts'
import { printDiagnostic, printLine } from '../terminal/output.ts'
import { endingSignal } from '@lockstep/cluster/signals'
import { exit } from '../terminal/usage.ts'
import { type KvOptions, kvCommand, withStore } from './connection.ts'
import { withRangeOptions, rangeOf } from './operations.ts'

interface WatchCommandOptions extends KvOptions {
  readonly prefix?: boolean
  readonly to?: string
  readonly rev?: number
}

/** Watches keys. */
export function addWatch(kv: Command): void {
  withRangeOptions(
    kvCommand(
      kv,
      'watch <key>',
      'Prints what happens to a key, or a range of keys, until it is interrupted. With --json each event is one line.',
      'watch config/ --prefix --rev 10',
    ),
  )
    .option(
      '--rev <revision>',
      'start at a past revision',
      integerBetween(1, Number.MAX_SAFE_INTEGER),
    )
    .action(watch)
}

async function watch(key: string, options: WatchCommandOptions): Promise<void> {
  const interrupted = new AbortController()
  void endingSignal().then(() => interrupted.abort())
  await withStore(options, async (store) => {
    const { rev, json = false } = options
    const responses = store.watch(rangeOf(key, options), {
      signal: interrupted.signal,
      ...(rev === undefined ? {} : { fromRevision: rev }),
    })
    for await (const response of responses)
      if (!show(response, json)) process.exitCode = exit.unexpected
  })
}

/** Prints one response. Returns `false` if the watch cannot continue. */
function show(response: WatchAnswer, json: boolean): boolean {
  if (response.type === 'compacted') {
    printDiagnostic(
      `The history before revision ${response.compacted} is gone. Read the keys, and watch from there.`,
    )
    return false
  }
  if (response.type === 'refused') {
    printDiagnostic(`${response.text}.`)
    return false
  }
  if (response.type === 'events')
    for (const event of response.events) printLine(json ? JSON.stringify(event) : eventText(event))
  return true
}

function eventText(event: WatchEvent): string {
  if (event.type === 'delete') return `${event.modRevision} del ${event.key}`
  const { key, value, modRevision } = event.kv
  return `${modRevision} put ${key} = ${value}`
}
