import type { ZooKeeperNodes } from '@lockstep/idgen'
import { type NodeZooKeeperLink, ZooKeeperRequests } from './zookeeper-requests.ts'

type Done = (error: unknown) => void

/** The functions of a connected `node-zookeeper-client` that this package uses. */
export interface NodeZooKeeperClient extends NodeZooKeeperLink {
  create(path: string, mode: number, done: (error: unknown, path: string) => void): void
  mkdirp(path: string, done: Done): void
  getChildren(path: string, done: (error: unknown, children: string[]) => void): void
  exists(path: string, done: (error: unknown, stat: unknown) => void): void
  remove(path: string, done: Done): void
  getData(path: string, done: (error: unknown, data: Buffer | undefined) => void): void
  transaction(): NodeZooKeeperTransaction
}

/** The functions of a `node-zookeeper-client` transaction that this package uses. */
export interface NodeZooKeeperTransaction {
  check(path: string): unknown
  setData(path: string, data: Buffer): unknown
  commit(done: Done): void
}

const ephemeralSequential = 3

/** Makes `ZooKeeperNodes` from a connected client of `node-zookeeper-client`. */
export function zooKeeperNodes(client: NodeZooKeeperClient): ZooKeeperNodes {
  const requests = new ZooKeeperRequests(client)
  return {
    sessionMs: () => client.getSessionTimeout(),
    createEphemeralSequential: (path) =>
      requests.ask((done) => client.create(path, ephemeralSequential, done)),
    ensure: (path) => requests.ask((done) => client.mkdirp(path, done)),
    children: (path) => requests.ask((done) => client.getChildren(path, done)),
    exists: async (path) => {
      const stat = await requests.ifThere((done) => client.exists(path, done))
      return stat !== null && stat !== undefined
    },
    remove: (path) => requests.ask((done) => client.remove(path, done)),
    read: async (path) => {
      const data = await requests.ask<Buffer | undefined>((done) => client.getData(path, done))
      return data?.toString() ?? ''
    },
    writeIf: async (guard, path, text) => {
      const transaction = client.transaction()
      transaction.check(guard)
      transaction.setData(path, Buffer.from(text))
      const isWritten = await requests.ifThere<true>((done) =>
        transaction.commit((error) => done(error, true)),
      )
      return isWritten ?? false
    },
  }
}
