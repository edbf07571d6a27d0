import { tryLinkUrl } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { UsageError } from './usage.ts'

/** The URLs of nodes, by id. */
export type Peers = Readonly<Record<NodeId, string>>

/** The option for the nodes' addresses. A container sets its variable once, for the node and for its operator. */
export function peersOption(text: string): Option {
  return new Option('--peers <list>', `${text}: n1=host:7001,n2=…`)
    .env('LOCKSTEP_PEERS')
    .argParser(peers)
}

/** Adds `--peers` as the alternative to another option, which overrides the environment variable. */
export function withPeers(command: Command, text: string, alternative: string): Command {
  return command.addOption(peersOption(text)).hook('preAction', () => {
    if (command.getOptionValueSource(alternative) !== 'cli') return
    if (command.getOptionValueSource('peers') === 'cli') {
      throw new UsageError(`Give --peers or --${alternative}, not both.`)
    }
    command.setOptionValue('peers', undefined)
  })
}

/** Parses a node's address into a URL. It may also be a peer URL of etcd's `--initial-cluster`. */
export function nodeUrl(text: string): string {
  const url = tryLinkUrl(text.trim().replace(/^http(?=s?:\/\/)/, 'ws'))
  if (url !== undefined) return url
  throw new InvalidArgumentError('Write an address as host:port, or as ws://host:port/link.')
}

function peers(text: string): Peers {
  const urls = new Map<NodeId, string>()
  for (const part of text.split(/[,，\n]/).filter((one) => one.trim() !== '')) {
    const cut = part.indexOf('=')
    const id = part.slice(0, Math.max(0, cut)).trim()
    if (id === '') throw new InvalidArgumentError(form)
    const url = nodeUrl(part.slice(cut + 1))
    if ((urls.get(id) ?? url) !== url) throw new InvalidArgumentError(`${id} has two addresses.`)
    urls.set(id, url)
  }
  if (urls.size === 0) throw new InvalidArgumentError(form)
  return Object.fromEntries(urls)
}

const form = 'Write it as id=address, such as n1=10.0.0.1:7001,n2=10.0.0.2:7001.'
