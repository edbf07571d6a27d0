import { jute, type Op, op } from '@lockstep/testing/zookeeper-client'
import { expect, test } from 'vitest'
import { treeServer } from '../../src/index.ts'
import { ZooKeeperProcessor } from '../../src/node/zookeeper/serving/processor.ts'
import { clientPortDefaults } from '../../src/node/zookeeper/settings.ts'

/** A single server in virtual time, whose disk the test can hold up. */
function server(settings = clientPortDefaults) {
  const world = { now: 0, isDiskHeld: false, msPerLook: 0 }
  const timers = new Map<string, number>()
  let position = -1
  const node = treeServer({ voters: ['n1'], pendingMax: 2, waitingMax: 2 })({
    id: 'n1',
    incarnation: 1,
    wall: () => world.now,
    elapsed: () => (world.now += world.msPerLook),
    random: () => 0.5,
    setTimer: (name, after) => void timers.set(name, world.now + after),
    clearTimer: (name) => void timers.delete(name),
    append: () => ++position,
    send() {},
    sendOnceSynced() {},
    saveSnapshot() {},
    compact() {},
    mark() {},
  })
  const pass = (ms: number) => {
    for (const end = world.now + ms; world.now < end; world.now += 10) {
      for (const [name, at] of new Map(timers))
        if (at <= world.now && timers.delete(name)) node.timeout(name)
      if (!world.isDiskHeld) node.synced(position)
      node.flush()
    }
  }
  node.start({ snapshot: undefined, first: 0, entries: [] })
  pass(500)
  const hostInfo = { port: 0, directory: '', disk: () => ({ logBytes: 0, snapshotBytes: 0 }) }
  const front = node.addFront(
    (stage) => new ZooKeeperProcessor(stage, { settings, hostInfo, warn() {} }),
  )
  const open = (first: Buffer) => {
    const socket = {
      address: '127.0.0.1',
      port: 1,
      isPaused: false,
      isClosed: false,
      text: '',
      write: (bytes: Buffer) => void (socket.text += bytes.toString()),
      setPaused: (isPaused: boolean) => void (socket.isPaused = isPaused),
      end: () => void (socket.isClosed = true),
    }
    const connection = front.accept(socket)!
    front.received(connection, first)
    const send = (...ops: Op[]) =>
      front.received(connection, jute(ops.map((one) => jute([1, one]))))
    return { socket, send, replies: () => connection.traffic.sent - 1 }
  }
  const connect = () => {
    const client = open(jute(jute([0, 0n, 4000, 0n, Buffer.alloc(16)])))
    pass(100)
    return client
  }
  return { world, front, pass, connect, word: (word: string) => open(Buffer.from(word)).socket }
}

const many = (count: number, one: Op) => Array.from({ length: count }, () => one)

test('overload pauses sockets and costs no session, while a silent client expires', () => {
  const { world, pass, connect } = server()
  const [first, starved, silent] = [connect(), connect(), connect()]
  world.isDiskHeld = true
  for (const { send } of [first, starved]) send(...many(10, op.set('/', Buffer.alloc(20_000))))
  pass(20_000)
  expect([first.socket.isPaused, starved.socket.isPaused]).toEqual([true, true])
  world.isDiskHeld = false
  pass(1000)
  for (const { socket, replies } of [first, starved]) {
    expect({ ...socket, replies: replies() }).toMatchObject({
      isPaused: false,
      isClosed: false,
      replies: 10,
    })
  }
  expect(silent.socket.isClosed).toBe(true)
})

test('slow reads leave time for the rest of the server', () => {
  const { world, pass, connect } = server()
  const client = connect()
  world.msPerLook = 1
  client.send(...many(200, [104, '/']))
  expect(client.replies()).toBeLessThan(50)
  pass(1000)
  expect(client.replies()).toBe(200)
})

test('a turn is shared: many readers get their time in turn, and a ping needs none', () => {
  const { world, pass, connect } = server()
  const [idle, ...readers] = Array.from({ length: 11 }, connect)
  world.msPerLook = 4
  for (const { send } of readers) send(...many(100, [104, '/']))
  idle!.send(op.ping())
  expect(idle!.replies()).toBe(1)
  expect(readers.reduce((sum, { replies }) => sum + replies(), 0)).toBeLessThan(10)
  pass(2000)
  const counts = readers.map(({ replies }) => replies())
  expect([Math.min(...counts) > 0, Math.max(...counts) < 100]).toEqual([true, true])
})

test("a stall of the server is not a client's silence", () => {
  const { world, pass, connect } = server()
  const { socket } = connect()
  pass(1000)
  world.now += 60_000
  pass(2000)
  expect(socket.isClosed).toBe(false)
  pass(2000)
  expect(socket.isClosed).toBe(true)
})

test('a client that leaves too much unread loses its connection at the next event', () => {
  const { pass, connect } = server()
  const [deaf, writer] = [connect(), connect()]
  writer.send(op.create('/a', Buffer.alloc(1_000_000)))
  pass(100)
  deaf.send(op.addWatch('/a', 0), op.multi(many(34, op.get('/a')), 22))
  pass(100)
  expect(deaf.socket.isClosed).toBe(false)
  writer.send(op.delete('/a'))
  pass(100)
  expect([deaf.socket.isClosed, writer.socket.isClosed]).toEqual([true, false])
})

const watches = (count: number) =>
  Array.from({ length: count }, (_, at) => op.exists(`/w${at}`, true))

test('a connection with all watches leaves a bounded reserve for modest ones', () => {
  const { connect, word } = server({ ...clientPortDefaults, watchesMax: 4 })
  const totals = Array.from({ length: 4 }, () => {
    connect().send(...watches(5))
    return Number(word('wchs').text.split(':')[1])
  })
  expect(totals).toEqual([4, 5, 6, 6])
})

test.each(['wchc', 'wchp'])('a long response to %s takes several turns', (name) => {
  const { world, pass, connect, word } = server()
  connect().send(...watches(6000))
  world.msPerLook = 15
  const socket = word(name)
  expect(socket.isClosed).toBe(false)
  world.msPerLook = 0
  pass(100)
  expect([socket.isClosed, socket.text.match(/\/w\d+\n/g)?.length]).toEqual([true, 6000])
})

test('the watches of a closed connection end at once, and are freed over several turns', () => {
  const { pass, connect, word } = server()
  const { socket, send } = connect()
  send(...watches(6000), op.close())
  while (!socket.isClosed) pass(10)
  expect(word('wchp').text).toBe('\n')
  expect(word('wchs').text).toMatch(/^0 connections watching \d{4} paths\nTotal watches:0/)
  pass(100)
  expect(word('wchs').text).toContain('watching 0 paths')
})

test('a burst of large writes waits in its socket, and lets other clients pass', () => {
  const { world, front, pass, connect } = server()
  const [writer, other] = [connect(), connect()]
  world.isDiskHeld = true
  writer.send(...many(3, op.set('/', Buffer.alloc(1_000_000, 0xfe))))
  expect(front.open).toBe(1)
  other.send(op.set('/', ''))
  expect(front.open).toBe(2)
  world.isDiskHeld = false
  pass(1000)
  expect([writer.replies(), other.replies()]).toEqual([3, 1])
})
