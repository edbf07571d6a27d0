/** The process of one side of a comparison. It starts that side's store, and runs its clients on request. */
import { messageOf } from '@lockstep/process/async'
import { fill, measure } from './load.ts'
import { residentMegabytes, cpuTimesOf, foreignCores } from './processes.ts'
import { stores } from './stores.ts'
import type { SideResponse, SideRequest, Load, Round, SideOptions } from './side.ts'

const reply = (message: SideResponse): void => void process.send?.(message)

async function serve(options: SideOptions): Promise<void> {
  const { of, callers: callersMax, ownCallers, connections, keys, span } = options
  const store = await stores[of]()
  const end = (): void => void store.stop().finally(() => process.exit())
  process.once('disconnect', end)
  // The parent may be gone by the time the store runs.
  if (!process.connected) return end()
  const callers = {
    own: await store.open(ownCallers, ownCallers),
    pipelined: await store.open(connections, callersMax),
  }
  await fill(callers.pipelined, keys)

  const measureLoad = async ({ shape, operation, outstanding, others }: Load): Promise<Round> => {
    const ours = store.pids
    const all = [...ours, ...others]
    const readCpuTimes = () => ({ own: cpuTimesOf(ours), all: cpuTimesOf(all) })
    let before = readCpuTimes()
    let after = before
    const chosen = callers[shape].slice(0, outstanding)
    const figures = await measure(chosen, operation, keys, span, {
      onStart: () => void (before = readCpuTimes()),
      onEnd: () => void (after = readCpuTimes()),
    })
    const operations = (figures.perSecond * span.measureMs) / 1000
    return {
      ...figures,
      cpuUs: (after.own.own - before.own.own) / operations,
      foreign: foreignCores(before.all, after.all),
    }
  }

  process.on('message', (request: SideRequest) => {
    if (request.do === 'memory')
      reply({ is: 'memory', megabytes: store.pids.map((pid) => residentMegabytes(pid)) })
    if (request.do === 'measure') {
      void measureLoad(request.load).then((round) => reply({ is: 'round', round }), failed)
    }
  })
  reply({ is: 'ready', pids: [process.pid, ...store.pids] })
}

function failed(error: unknown): void {
  reply({ is: 'failed', text: messageOf(error) })
}

process.once('message', (options: SideOptions) => void serve(options).catch(failed))
reply({ is: 'listening' })
