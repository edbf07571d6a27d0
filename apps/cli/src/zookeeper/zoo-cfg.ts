/** Converts `zoo.cfg` settings to server options. */
import type { EnsembleOptions, StartZooKeeperOptions } from '@lockstep/zab/zookeeper'
import { UsageError } from '../terminal/usage.ts'
import { refuseRestrictions } from './restrictions.ts'

/** Settings that are consumed when read, so those left over had no effect. */
export class Settings {
  /** A warning for each setting that was clamped. */
  readonly adjustments: string[] = []
  readonly #left: Map<string, string>

  /** The last value of a name wins, with or without its prefix. */
  constructor(properties: Iterable<readonly [string, string]>) {
    // ZooKeeper reads each unknown name of the file as the system property `zookeeper.NAME`.
    this.#left = new Map(
      Array.from(properties, ([name, value]) => [name.replace(/^zookeeper\./, ''), value]),
    )
  }

  get left(): readonly string[] {
    return [...this.#left.keys()]
  }

  /** Reads a setting without consuming it. An empty one is not set. */
  peek(name: string): string | undefined {
    return this.#left.get(name) || undefined
  }

  text(name: string): string | undefined {
    const value = this.peek(name)
    this.#left.delete(name)
    return value
  }

  /** -1 stands for the default. */
  number(name: string, min = 1, max: number = 2 ** 31 - 1): number | undefined {
    const text = this.text(name)
    if (text === undefined || text === '-1') return undefined
    const value = Number(text)
    if (/^(\+?\d+|0x[\da-f]+)$/i.test(text) && value >= min && value <= max) return value
    throw new UsageError(`${name} must be an integer from ${min} to ${max}, and is '${text}'.`)
  }

  /** Clamps a number for which ZooKeeper accepts a wider range. */
  clamped(name: string, min: number, max: number = 2 ** 31 - 1): number | undefined {
    const requested = this.number(name, 0)
    if (requested === undefined) return undefined
    const value = Math.min(max, Math.max(min, requested))
    if (value !== requested)
      this.adjustments.push(`The setting ${name}=${requested} is clamped to ${value}.`)
    return value
  }

  flag(name: string, fallback = false): boolean {
    const text = this.text(name)?.toLowerCase() ?? String(fallback)
    if (text === 'true' || text === 'false') return text === 'true'
    throw new UsageError(`${name} must be true or false, and is '${text}'.`)
  }
}

/** A line `server.N`. */
interface Member {
  readonly id: string
  readonly address: string
  readonly isObserver: boolean
  readonly client: { readonly host: string | undefined; readonly port: number } | undefined
}

const host = String.raw`\[[\da-fA-F:.]+\]|[\w.-]+`
const memberLine = new RegExp(
  String.raw`^((?:${host}):\d{1,5}):\d{1,5}(?::(participant|observer))?(?:\s*;\s*(?:(?:(${host}):)?(\d{1,5}))?)?$`,
  'i',
)

function membersOf(settings: Settings): readonly Member[] {
  const names = settings.left.filter((name) => name.startsWith('server.'))
  return names.map((name) => {
    const text = settings.text(name) ?? ''
    const [, address, role, clientHost, port] = memberLine.exec(text) ?? []
    if (address === undefined || !/^server\.\d{1,15}$/.test(name)) {
      throw new UsageError(
        `Write ${name}=${text} as server.NUMBER=host:port:port, which :observer and ;[host:]clientPort may follow.`,
      )
    }
    const client = { host: clientHost, port: Number(port) }
    return {
      id: `n${Number(name.slice('server.'.length))}`,
      address,
      isObserver: role?.toLowerCase() === 'observer',
      client: port === undefined ? undefined : client,
    }
  })
}

/** The options of the server that the settings describe, without its directory. */
export function optionsOf(settings: Settings, readMyId: () => string): StartZooKeeperOptions {
  refuseRestrictions((name) => settings.text(name))
  const members = membersOf(settings)
  // As in ZooKeeper, a single line makes no ensemble.
  const own = members.length > 1 ? memberOf(members, readMyId()) : members[0]
  const ensemble = own && members.length > 1 ? ensembleOf(members, own) : undefined
  const tickTime = settings.number('tickTime', 1, 1_000_000) ?? 3000
  const initLimit = ensemble && settings.clamped('initLimit', 1, 1000)
  const syncLimit = ensemble && settings.clamped('syncLimit', 1, 1000)
  const words = settings.text('4lw.commands.whitelist') ?? 'srvr'
  const config = {
    sessionMinMs: settings.clamped('minSessionTimeout', 1),
    sessionMaxMs: settings.number('maxSessionTimeout'),
    reapEveryMs: settings.number('znode.container.checkIntervalMs'),
    // Heartbeats are 100 ms apart, and two must fit.
    initLimitMs: initLimit && Math.max(200, initLimit * tickTime),
    syncLimitMs: syncLimit && Math.max(200, syncLimit * tickTime),
  }
  return withoutUndefined({
    host: (settings.text('clientPortAddress') ?? own?.client?.host)?.replace(/^\[(.+)\]$/, '$1'),
    port: settings.number('clientPort', 0, 65_535) ?? own?.client?.port,
    ensemble,
    tickTime,
    config: withoutUndefined(config),
    maxClientCnxns: settings.number('maxClientCnxns', 0),
    maxCnxns: settings.number('maxCnxns', 0) || undefined,
    maxBuffer: settings.clamped('jute.maxbuffer', 1024, 0xf_ffff),
    fourLetterWords: words.split(',').map((word) => word.trim()),
    superDigest: settings.text('DigestAuthenticationProvider.superDigest'),
    enforceQuota: settings.flag('enforceQuota'),
    reconfigEnabled: settings.flag('reconfigEnabled'),
  })
}

function memberOf(members: readonly Member[], myId: string): Member {
  const own = /^\d+$/.test(myId) ? members.find(({ id }) => id === `n${Number(myId)}`) : undefined
  if (own !== undefined) return own
  const numbers = members.map(({ id }) => id.slice(1)).join(', ')
  throw new UsageError(
    `The file myid must hold one of the numbers ${numbers}, and holds '${myId}'.`,
  )
}

function ensembleOf(members: readonly Member[], { id }: Member): EnsembleOptions {
  return {
    id,
    peers: Object.fromEntries(members.map((one) => [one.id, one.address])),
    observers: members.filter(({ isObserver }) => isObserver).map((one) => one.id),
  }
}

type DefinedValues<Values> = { [Name in keyof Values]?: Exclude<Values[Name], undefined> }

/** Leaves out what is `undefined`, so that it keeps its default. */
export function withoutUndefined<Values extends object>(values: Values): DefinedValues<Values> {
  const entries = Object.entries(values).filter(([, value]) => value !== undefined)
  return Object.fromEntries(entries) as DefinedValues<Values>
}
