/**
 * The process of one side of the bench. It starts the store of that side, and runs its clients when
 * it is asked to measure.
 */
import { messageOf } from '@lockstep/process/async'
import { fill, measure } from './load.ts'
import { residentMegabytes, spentBy, foreignCores } from './processes.ts'
import { stores } from './stores.ts'
import type { Answer, Asked, Load, Round, SideOptions } from './side.ts'

const answer = (message: Answer): void => void process.send?.(message)

async function serve(options: SideOptions): Promise<void> {
  const { of, lanes: most, ownLanes, connections, keys, span } = options
  const store = await stores[of]()
  const end = (): void => void store.stop().finally(() => process.exit())
  process.once('disconnect', end)
  // The process that asked may be gone by the time the store runs.
  if (!process.connected) return end()
  const lanes = {
    own: await store.open(ownLanes, ownLanes),
    pipelined: await store.open(connections, most),
  }
  await fill(lanes.pipelined, keys)

  const measured = async ({ shape, operation, outstanding, others }: Load): Promise<Round> => {
    const ours = store.pids
    const all = [...ours, ...others]
    const spent = () => ({ own: spentBy(ours), all: spentBy(all) })
    let before = spent()
    let after = before
    const chosen = lanes[shape].slice(0, outstanding)
    const figures = await measure(chosen, operation, keys, span, {
      begins: () => void (before = spent()),
      ends: () => void (after = spent()),
    })
    const operations = (figures.perSecond * span.measureMs) / 1000
    return {
      ...figures,
      cpuUs: (after.own.own - before.own.own) / operations,
      foreign: foreignCores(before.all, after.all),
    }
  }

  process.on('message', (asked: Asked) => {
    if (asked.do === 'memory')
      answer({ is: 'memory', megabytes: store.pids.map((pid) => residentMegabytes(pid)) })
    if (asked.do === 'measure') {
      void measured(asked.load).then((round) => answer({ is: 'round', round }), failed)
    }
  })
  answer({ is: 'ready', pids: [process.pid, ...store.pids] })
}

function failed(error: unknown): void {
  answer({ is: 'failed', text: messageOf(error) })
}

process.once('message', (options: SideOptions) => void serve(options).catch(failed))
answer({ is: 'listening' })
