/**
 * `setquota` keeps its limits in znodes, and `enforceQuota` says whether the hard ones count. That setting can differ
 * from the one under which they were written, so each new leader makes the quotas of the tree agree with its own.
 */
import type { GatewayNode } from '@lockstep/host'
import type { ServerContext } from '../../../core/request-processor.ts'
import type { Leading } from '../../../core/leading.ts'
import type { Delivered } from '../../../core/replica.ts'
import type { TreeChange } from '../../../tree/change.ts'
import type { DueOperation } from '../../../tree/operation.ts'
import type { Tree } from '../../../tree/tree.ts'
import type { ClientPortSettings } from '../settings.ts'
import { hardLimitsOf } from './reserved.ts'

type Server = Pick<GatewayNode, 'warn'> & { readonly settings: ClientPortSettings }

export class HardQuotas {
  readonly #serverContext: ServerContext
  readonly #server: Server
  readonly #submit: (op: DueOperation) => number
  /** The paths whose quota was proposed, by request ID. */
  readonly #proposed = new Map<number, string>()
  #alignedBy: Leading | undefined

  /** `submit` returns the request ID. */
  constructor(serverContext: ServerContext, server: Server, submit: (op: DueOperation) => number) {
    this.#serverContext = serverContext
    this.#server = server
    this.#submit = submit
  }

  /** Call this at the end of each turn. A quota that `TreeClient` has set otherwise is not lifted. */
  align(tree: Tree): void {
    const { leading, isOpen } = this.#serverContext.zab
    if (leading === this.#alignedBy || (leading !== undefined && !isOpen)) return
    this.#alignedBy = leading
    this.#proposed.clear()
    if (leading === undefined) return
    const { enforceQuota } = this.#server.settings
    for (const { path, limits } of hardLimitsOf(tree)) {
      const quota = tree.node(path)?.quota
      const isSet = quota?.nodesMax === limits.nodesMax && quota.bytesMax === limits.bytesMax
      if (isSet === enforceQuota) continue
      const op = { type: 'limit', path, limits: enforceQuota ? limits : null } as const
      this.#proposed.set(this.#submit(op), path)
    }
  }

  /** Warns of each quota that the tree has refused. */
  applied(delivered: readonly Delivered[]): void {
    if (this.#proposed.size === 0) return
    for (const { txn } of delivered) {
      const { server, request = 0 } = txn.origin ?? {}
      const path =
        server === this.#serverContext.context.id ? this.#proposed.get(request) : undefined
      if (path === undefined) continue
      this.#proposed.delete(request)
      const change = txn.op as TreeChange
      if (change.type === 'refused')
        this.#server.warn('cannot enforce a hard quota', { path, why: change.code })
    }
  }
}
