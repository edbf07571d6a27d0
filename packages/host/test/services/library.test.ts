import { libraryCases } from '@lockstep/process/testing'
import { describe, expect, test } from 'vitest'
import { connectClient, connectControl, startNode } from '../../src/index.ts'
import { RecordLog } from '../../src/wal/index.ts'
import { echo, started } from '../cluster.ts'
import { temporaryDirectory } from '../temporary.ts'

const limits = ['messageBytesMax', 'queueBytesMax', 'handshakeMs', 'silenceMs']

/** Keeps up to 500 operations in flight, because each would otherwise wait for a socket or a disk. */
function pipelined(operate) {
  const open = []
  return async (count) => {
    open.push(operate())
    if (count < 3 || count % 500 === 499) await Promise.all(open.splice(0))
  }
}

async function ask(client) {
  if ((await client.call('n1', { type: 'echo' }, 60_000)) === undefined)
    throw new Error('no answer')
}

async function nodeWith(options) {
  const directory = await temporaryDirectory()
  return startNode({ id: 'n1', cluster: 'test', directory, build: echo, ...options })
}

describe('connectClient', () => {
  const library = {
    numbers: limits,
    async open({ options }) {
      const node = await nodeWith({})
      try {
        const client = connectClient({ cluster: 'test', nodes: { n1: node.url }, ...options })
        return { closable: client, operate: pipelined(() => ask(client)), end: () => node.stop() }
      } catch (error) {
        await node.stop()
        throw error
      }
    },
  }
  test.each(libraryCases(library))('$name', ({ run }) => run())

  test('a sleep ends with its signal', async () => {
    await using client = connectClient({ cluster: 'test', nodes: {} })
    await expect(client.sleep(3_600_000, { signal: AbortSignal.abort('no') })).rejects.toBe('no')
  })
})

describe('startNode', () => {
  const library = {
    numbers: [...limits, 'linksMax', 'diskBytesMax', 'segmentBytes', 'port'],
    isObserved: true,
    async open({ options, observe }) {
      const node = await nodeWith({ onEvent: observe, onSync: observe, ...options })
      const client = connectClient({ cluster: 'test', nodes: { n1: node.url } })
      return { closable: node, operate: pipelined(() => ask(client)), end: () => client.close() }
    },
  }
  test.each(libraryCases(library, 5000))('$name', ({ run }) => run())
})

describe('RecordLog', () => {
  const library = {
    numbers: ['segmentBytes', 'bytesMax'],
    async open({ options }) {
      const log = await RecordLog.open(await temporaryDirectory(), options)
      return { closable: log, operate: pipelined(() => log.append(1)) }
    },
  }
  test.each(libraryCases(library, 20_000))('$name', ({ run }) => run())
})

test('a request over a closed control link was not applied', async () => {
  const node = await started('n1', echo)
  const control = await connectControl(node.url, 'test')
  const closed = control[Symbol.asyncDispose]()
  await expect(control.look()).rejects.toMatchObject({ kind: 'unavailable', maybeApplied: false })
  await closed
})
