import { EventBus } from '@lockstep/patterns/behavioral/observer'
import { EventEmitter } from 'eventemitter3'
import mittModule from 'mitt'
import type { Contest } from './contest.ts'
import type { Contender } from '../rounds.ts'

/** Its types are those of a CommonJS module, but its code is an ES module. */
const mitt = mittModule as unknown as typeof mittModule.default

type Events = { tick: number; tock: string }

interface Bus {
  on(listener: (payload: number) => void): () => void
  emit(payload: number): void
}

const busFactories: Readonly<Record<string, () => Bus>> = {
  EventBus: () => {
    const bus = new EventBus<Events>()
    return {
      on: (listener) => bus.on('tick', listener),
      emit: (payload) => bus.emit('tick', payload),
    }
  },
  eventemitter3: () => {
    const bus = new EventEmitter<Events>()
    return {
      on: (listener) => {
        bus.on('tick', listener)
        return () => void bus.off('tick', listener)
      },
      emit: (payload) => void bus.emit('tick', payload),
    }
  },
  mitt: () => {
    const bus = mitt<Events>()
    return {
      on: (listener) => {
        bus.on('tick', listener)
        return () => bus.off('tick', listener)
      },
      emit: (payload) => bus.emit('tick', payload),
    }
  },
}

/** A bus with a number of listeners that sum the payloads. */
function withListeners(
  make: () => Bus,
  listeners: number,
): { readonly bus: Bus; readonly total: () => number } {
  const bus = make()
  let sum = 0
  for (let count = 0; count < listeners; count += 1) {
    bus.on((payload) => {
      sum += payload
    })
  }
  return { bus, total: () => sum }
}

function emitting(name: string, make: () => Bus, listeners: number): Contender {
  const { bus, total } = withListeners(make, listeners)
  return {
    name,
    run: (times) => {
      const before = total()
      for (let time = 0; time < times; time += 1) bus.emit(1)
      return (total() - before) / times
    },
  }
}

function subscribing(name: string, make: () => Bus, listeners: number): Contender {
  const { bus, total } = withListeners(make, listeners)
  return {
    name,
    run: (times) => {
      let sum = 0
      for (let time = 0; time < times; time += 1) {
        const end = bus.on((payload) => {
          sum += payload
        })
        end()
      }
      const before = total()
      bus.emit(1)
      return [sum, total() - before]
    },
  }
}

type ContenderFactory = (name: string, make: () => Bus, listeners: number) => Contender

function contest(work: string, contender: ContenderFactory, listeners: number): Contest {
  const [ours, ...peers] = Object.entries(busFactories).map(([name, make]) =>
    contender(name, make, listeners),
  )
  return { component: 'EventBus', work, ours: ours as Contender, peers }
}

export const emittingContests: readonly Contest[] = [
  contest('emit to one listener', emitting, 1),
  contest('emit to ten listeners', emitting, 10),
  contest('subscribe and unsubscribe beside ten listeners', subscribing, 10),
]
