import { DriverError } from '../driver-error.ts'
import type { NodeBuffer, NodeZooKeeperClient } from './client.ts'
import { codeOf, noNode, type ZooKeeperRequests } from './requests.ts'

const noAuth = -102
const nodeExists = -110

/** The client recognizes the optional arguments of these functions by their types. */
type CreateMethods = Record<
  'create' | 'mkdirp',
  (path: string, ...rest: readonly unknown[]) => void
>

/** Creates znodes with one ACL, or with the client's open one. */
export class ZnodeCreator {
  readonly #client: NodeZooKeeperClient
  readonly #requests: ZooKeeperRequests
  readonly #acl: readonly (readonly object[])[]

  constructor(
    client: NodeZooKeeperClient,
    requests: ZooKeeperRequests,
    acl: readonly object[] | undefined,
  ) {
    this.#client = client
    this.#requests = requests
    this.#acl = acl === undefined ? [] : [acl]
  }

  create(path: string, mode: number): Promise<string> {
    return this.#call('create', path, mode)
  }

  /** `mkdirp` creates every level, which needs CREATE on the root. Without that, only missing ones are created. */
  async ensure(path: string, data: readonly NodeBuffer[]): Promise<void> {
    try {
      await this.#call('mkdirp', path, ...data)
    } catch (error) {
      if (codeOf(error) === noAuth) return await this.#ensureMissing(path, data)
      if (codeOf(error) !== noNode || (await this.#exists('/'))) throw error
      throw new DriverError(
        'refused',
        "the chroot in ZooKeeper's address does not exist: create that znode first",
      )
    }
  }

  async #ensureMissing(path: string, data: readonly NodeBuffer[]): Promise<void> {
    if (path === '' || (await this.#exists(path))) return
    await this.#ensureMissing(path.slice(0, path.lastIndexOf('/')), data)
    await this.#call('create', path, ...data).catch((error: unknown) => {
      if (codeOf(error) !== nodeExists) throw error
    })
  }

  async #exists(path: string): Promise<boolean> {
    return Boolean(await this.#requests.ask<unknown>((done) => this.#client.exists(path, done)))
  }

  #call(name: keyof CreateMethods, path: string, ...more: readonly unknown[]): Promise<string> {
    return this.#requests.ask((done) =>
      (this.#client as CreateMethods)[name](path, ...this.#acl, ...more, done),
    )
  }
}
