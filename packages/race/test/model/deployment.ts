/** A seeded model of a deployment, on which the unchanged search runs in virtual time. */
import { checkedSettings } from '../../src/file/check.ts'
import { Queues } from '../../src/queues/queues.ts'
import { RedisConsumers } from '../../src/queues/redis-consumers.ts'
import { noResponse } from '../../src/run/replies.ts'
import { searchService } from '../../src/search/search-service.ts'
import { Broker } from './broker.ts'
import { Machine } from './machine.ts'
import { Process } from './process.ts'
import { Servers } from './servers.ts'

/** It implements `Replica`, and does the work of `Links`. */
class Replica {
  pid = undefined
  listener = undefined
  output = []
  unobserved = new Map()
  #process
  #died
  #world

  constructor(index, world) {
    const { servers, broker, machine, thinkMs } = world
    const [clock, serverClock] = [
      machine.clockOf('service', `replica ${index}`),
      machine.clockOf('servers'),
    ]
    Object.assign(this, { index, servers, broker, machine, thinkMs, clock, serverClock })
    this.#world = world
  }

  get isRunning() {
    return this.#process !== undefined
  }

  get connections() {
    return this.#process?.connections ?? []
  }

  isComputing() {
    return this.#process?.isComputing === true
  }

  async start() {
    const { service, startMs } = this.#world
    this.pid = ++this.#world.starts
    await this.clock.sleep(startMs)
    this.#died = Promise.withResolvers()
    this.#process = new Process(this, service.start())
    if (this.#world.ready) await this.#process.handle(this.#world.ready.path)
    await this.clock.sleep(100)
  }

  async kill() {
    this.#process?.kill()
    this.#process = undefined
    this.#died?.resolve(noResponse)
    this.#world.queues.redis.onExit(this.index)
  }

  async send({ path }, signal) {
    const aborted = new Promise((resolve) =>
      signal.addEventListener('abort', () => resolve(noResponse)),
    )
    const handle = async (process) => {
      if (this.#world.slowRequests-- > 0) await this.clock.sleep(3_000)
      return process === this.#process ? process.handle(path) : noResponse
    }
    return this.isRunning
      ? Promise.race([handle(this.#process), this.#died.promise, aborted])
      : noResponse
  }

  onCommand(command) {
    const { listener } = this
    this.servers.footprint.record(command.statement, command.connection)
    if (this.#world.queues.redis.onCommand(this.index, command, listener === undefined)) return
    if (listener === undefined) command.release()
    else listener.onCommand(command)
  }

  onDone(command) {
    const { statement, reply, connection } = command
    if (this.listener?.actors?.some(({ open }) => open.includes(command)))
      this.machine.onStatement()
    this.servers.footprint.record(statement, connection)
    if (this.#world.queues.redis.onDone(command)) return
    if (this.listener !== undefined) this.listener.onDone(command)
    else this.unobserved.set(statement.shape, { statement, reply })
  }

  onClose(connection) {
    connection.onClose?.()
    this.listener?.onEvent(connection, 'close')
  }
}

/**
 * Searches a modelled service, and adds the virtual time and the number of starts to the result. `conditions` has the
 * `seed` and the `stall` of the machine, `thinkMs` between two statements, `startMs`, and the number of `slowRequests`,
 * which take three seconds longer, as the first ones of a JVM do.
 */
export async function searchModel(service, conditions = {}, options = {}) {
  const settings = checkedSettings({ start: 'model', ...service.file }, import.meta.dirname)
  const machine = new Machine(conditions)
  const clock = machine.clockOf('search')
  const { signal } = new AbortController()
  const broker = settings.rabbitmq ? new Broker(service.queues) : undefined
  const servers = new Servers(service, machine, broker)
  const consumers = new RedisConsumers(servers, settings, clock, signal)
  const queues = new Queues(consumers, broker, clock, new AbortController())
  const world = { thinkMs: 1, startMs: 500, starts: 0, ...conditions }
  Object.assign(world, { service, machine, servers, broker, queues, ready: settings.ready })
  const replicas = []
  const addReplica = async () => void replicas.push(new Replica(replicas.length, world))
  async function setUp(_, afterEach) {
    for (const request of settings.setup) {
      await replicas[0].send(request, new AbortController().signal)
      await afterEach()
    }
  }
  async function search() {
    const beganAt = clock.wall()
    while (replicas.length < settings.replicas)
      await addReplica().then(() => replicas.at(-1).start())
    const deployment = {
      clock,
      stores: servers,
      queues,
      replicas,
      addReplica,
      setUp,
      unreadable: new Set(),
    }
    const result = await searchService(
      settings,
      { deployment, beganAt, limitFrom: 0, signal },
      options,
    )
    return { ...result, elapsedMs: clock.elapsed(), starts: world.starts }
  }
  return machine.finish(search())
}
