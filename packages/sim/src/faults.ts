// Over 450 lines: each fault is next to the code that undoes it.
import {
  type Fault,
  linkSilenceMs,
  type Message,
  type NodeId,
  type TimedFault,
  unreachable,
} from '@lockstep/process'
import { microseconds } from './clock.ts'
import {
  changesLink,
  changesParticipant,
  isLinkFault,
  kindOf,
  type LinkFault,
  type ParticipantFault,
} from './fault-effects.ts'
import { emptyDisk, type DetachedDisk, type SimNode } from './node.ts'
import type { SimClient } from './sim-client.ts'
import type { Link } from './topology.ts'
import { rows } from './trace.ts'
import type { SimWorld } from './world.ts'

/** The lab-specific inputs of fault injection. */
export interface FaultHooks {
  /** Finds the participant that has a role now; `undefined` when none has. */
  readonly roleOf: (role: string) => NodeId | undefined
  /** The forged message of the named outsider, if the lab defines one. */
  readonly forged?: (stranger: string, from: NodeId, to: NodeId) => Message | undefined
  /** The disks of another cluster, by node. */
  readonly foreign?: ReadonlyMap<NodeId, DetachedDisk>
  /** Whether the cluster tolerates the loss of all these disks. */
  readonly areSpare?: (disks: ReadonlySet<NodeId>, fault: Fault) => boolean
}

type Undo = () => void

/**
 * Injects faults into a simulation, and undoes them: after their duration, one by one, or all at once.
 *
 * All faults are planned before the nodes start. So a fault that is added later leaves everything before it
 * as it was. Several cuts of one link are counted: the link works again when the last one ends.
 */
export class Faults {
  /** How often each kind of fault was planned, and then declined or without effect. */
  readonly skipped: Map<string, number> = new Map()
  readonly #world: SimWorld
  readonly #hooks: FaultHooks
  /** The nodes whose disks were lost or swapped. */
  readonly #lostDisks = new Set<NodeId>()
  /** The disks that were swapped out, by node. */
  readonly #originalDisks = new Map<NodeId, DetachedDisk>()
  /** Incremented at every heal, which cancels the pending undos of earlier faults. */
  #heals = 0

  constructor(world: SimWorld, hooks: FaultHooks) {
    this.#world = world
    this.#hooks = hooks
  }

  /** Plans faults at their times. If other events have the same time, the faults come first. */
  plan(faults: readonly TimedFault[]): void {
    for (const fault of faults) {
      this.#world.at(microseconds(fault.at), () => {
        if (fault.ifSpare === true && !this.#toleratesLoss(fault)) return this.skip(kindOf(fault))
        // It is still applied, because its end can matter: a second crash restarts a node that is down.
        if (!this.#hasEffect(fault)) this.skip(kindOf(fault))
        this.#undoLater(fault, this.apply(fault))
      })
    }
  }

  /** Undoes a fault after its duration from now, unless a heal comes first. */
  #undoLater({ for: duration }: Fault & Pick<TimedFault, 'for'>, undo: Undo | undefined): void {
    if (duration === undefined || undo === undefined) return
    const heals = this.#heals
    this.#world.at(this.#world.now + microseconds(duration), () => {
      if (heals === this.#heals) undo()
    })
  }

  /** Counts a fault that was planned and not injected. */
  skip(kind: string): void {
    this.skipped.set(kind, (this.skipped.get(kind) ?? 0) + 1)
  }

  /** Injects a fault now. Returns its undo function, if it has one. */
  apply(fault: Fault): Undo | undefined {
    switch (fault.do) {
      case 'crash':
      case 'stop':
      case 'restart':
      case 'pause':
      case 'resume':
      case 'stall':
      case 'clock':
      case 'throttle':
      case 'lose-disk':
      case 'swap-disk': {
        const id = this.#id(fault.node) ?? ''
        const node = this.#world.nodes.get(id)
        if (node !== undefined) return this.#onNode(node, fault)
        const client = this.#world.clients.get(id)
        return client === undefined ? undefined : this.#onClient(client, fault)
      }
      case 'heal':
        this.heal()
        return undefined
      case 'intrude':
        this.#intrude(fault)
        return undefined
      case 'silence':
        return this.#silence(fault.node)
      case 'cut':
      case 'mend':
      case 'isolate':
      case 'partition':
      case 'slow':
      case 'lose':
        return this.#onLinks(fault)
      default:
        return unreachable(fault)
    }
  }

  /** Undoes every fault there is. */
  heal(): void {
    const world = this.#world
    this.#heals++
    for (const link of world.topology.links()) {
      this.#healLink(link)
      if (link.extraDelay !== 0) this.#record('slow', link, 0)
      if (link.extraLoss !== 0) this.#record('lose', link, 0)
      link.extraDelay = 0
      link.extraLoss = 0
    }
    for (const node of world.nodes.values()) {
      if (node.stall !== 0) this.#stall(node, 0)
      if (node.throttle !== 0) this.#throttle(node, 0)
      if (node.clock.rate !== 1) this.#clock(node, undefined, 1)
      this.#cancelCrash(node)
      this.#cancelSnapshotCrash(node)
      this.#restoreDisk(node)
      world.resume(node)
      this.#restart(node)
    }
    for (const client of world.clients.values()) {
      if (client.clock.rate !== 1) this.#clock(client, undefined, 1)
      client.resume()
      client.start()
    }
  }

  #onNode(node: SimNode, fault: ParticipantFault): Undo | undefined {
    const world = this.#world
    switch (fault.do) {
      case 'crash':
        return fault.inSnapshot === true
          ? this.#crashInSnapshot(node, fault)
          : this.#crash(node, fault.effects)
      case 'stop':
        world.stop(node)
        return () => this.#restart(node)
      case 'restart':
        if (fault.wipe === true && node.state === 'down') {
          this.#originalDisks.delete(node.id)
          world.mount(node, 'empty', emptyDisk)
        }
        world.start(node)
        return undefined
      case 'pause':
        world.pause(node)
        return () => world.resume(node)
      case 'resume':
        world.resume(node)
        return undefined
      case 'stall':
        return this.#stall(node, microseconds(fault.by))
      case 'throttle':
        return this.#throttle(node, microseconds(fault.by))
      case 'lose-disk':
        this.#lostDisks.add(node.id)
        this.#originalDisks.delete(node.id)
        world.replaceDisk(node, 'empty', emptyDisk)
        return () => this.#restart(node)
      case 'swap-disk':
        this.#lostDisks.add(node.id)
        this.#swapDisk(node, fault.from)
        return () => this.#restart(node)
      case 'clock':
        return this.#clock(node, fault.jump, fault.rate)
      default:
        return unreachable(fault)
    }
  }

  /** Clients have no disk, no throttling and no graceful shutdown. */
  #onClient(client: SimClient, fault: ParticipantFault): Undo | undefined {
    switch (fault.do) {
      case 'crash':
      case 'stop':
        if (fault.do === 'crash' && fault.inSnapshot === true) return undefined
        client.crash(fault.do === 'stop' ? 'stopped' : '')
        return () => client.start()
      case 'restart':
        client.start()
        return undefined
      case 'pause':
        client.pause()
        return () => client.resume()
      case 'resume':
        client.resume()
        return undefined
      case 'clock':
        return this.#clock(client, fault.jump, fault.rate)
      case 'stall':
      case 'throttle':
      case 'lose-disk':
      case 'swap-disk':
        return undefined
      default:
        return unreachable(fault)
    }
  }

  #onLinks(fault: LinkFault): Undo | undefined {
    const links = this.#linksOf(fault)
    if (fault.do === 'slow') return this.#setLinks('slow', links, microseconds(fault.by))
    if (fault.do === 'lose') return this.#setLinks('lose', links, fault.share)
    if (fault.do !== 'mend') return this.#cutAll(links)
    for (const link of links) this.#healLink(link)
    return undefined
  }

  #linksOf(fault: LinkFault): Link[] {
    switch (fault.do) {
      case 'cut':
      case 'mend':
        return this.#between(fault.from, fault.to, fault.both)
      case 'slow':
      case 'lose':
        return this.#between(fault.from, fault.to)
      case 'isolate': {
        const id = this.#id(fault.node)
        return this.#links(({ from, to }) => (from.id === id) !== (to.id === id))
      }
      case 'partition': {
        const named = fault.groups.flatMap((ids, at) => ids.map((id) => ({ id, at })))
        const roles = named.filter(({ id }) => isRole(id))
        const group = new Map([...named, ...roles].map(({ id, at }) => [this.#id(id), at]))
        return this.#links(({ from, to }) => {
          const a = group.get(from.id)
          const b = group.get(to.id)
          return a !== undefined && b !== undefined && a !== b
        })
      }
      default:
        return unreachable(fault)
    }
  }

  /** Whether a fault would change anything now. */
  #hasEffect(fault: Fault): boolean {
    if (fault.do === 'heal') return true
    if (fault.do === 'silence') return this.#hasEffect({ do: 'isolate', node: fault.node })
    if (fault.do === 'intrude') {
      const receiver = this.#participant(fault.to)
      const link = this.#participant(fault.from)?.links.get(receiver?.id ?? '')
      return link?.to.reachable === true
    }
    if (isLinkFault(fault)) return this.#linksOf(fault).some((link) => changesLink(fault, link))
    const target = this.#participant(fault.node)
    if (target === undefined || !changesParticipant(fault, target)) return false
    if (fault.do !== 'swap-disk') return true
    if (fault.from === undefined) return this.#hooks.foreign?.has(target.id) === true
    return (this.#world.nodes.get(this.#id(fault.from) ?? '') ?? target) !== target
  }

  #participant(name: string): SimNode | SimClient | undefined {
    const id = this.#id(name) ?? ''
    return this.#world.nodes.get(id) ?? this.#world.clients.get(id)
  }

  /** Drops all traffic on the node's links until the idle timeout, after which the live host would reconnect. */
  #silence(name: string): Undo {
    let reconnect: Undo | undefined = this.#onLinks({ do: 'isolate', node: name })
    const undo = (): void => {
      reconnect?.()
      reconnect = undefined
    }
    this.#world.at(this.#world.now + microseconds(linkSilenceMs), undo)
    return undo
  }

  /** Whether the cluster tolerates losing this fault's disk in addition to those already lost. */
  #toleratesLoss(fault: Fault): boolean {
    const id = 'node' in fault ? this.#id(fault.node) : undefined
    if (id === undefined) return false
    const before = [...this.#lostDisks].filter((one) => one !== id)
    return this.#hooks.areSpare?.(new Set([...before, id]), fault) ?? true
  }

  #id(name: string): NodeId | undefined {
    return isRole(name) ? this.#hooks.roleOf(name.slice(1)) : name
  }

  #crash(node: SimNode, effects: number | undefined): Undo {
    if (effects !== undefined && effects > 0 && node.running !== undefined) {
      this.#cancelCrash(node)
      node.running.effectsLeft = effects
    } else this.#world.crash(node)
    return () => {
      this.#cancelCrash(node)
      this.#world.start(node)
    }
  }

  /** Cancels a crash that is still counting down the node's effects. */
  #cancelCrash({ running }: SimNode): void {
    if (running === undefined || running.effectsLeft === Number.POSITIVE_INFINITY) return
    running.effectsLeft = Number.POSITIVE_INFINITY
    this.skip('crash')
  }

  /** The fault's duration counts from the crash. */
  #crashInSnapshot(node: SimNode, fault: Fault): undefined {
    this.#cancelSnapshotCrash(node)
    node.onSnapshotCrash = () => this.#undoLater(fault, () => this.#world.start(node))
  }

  #cancelSnapshotCrash(node: SimNode): void {
    if (node.onSnapshotCrash !== undefined) this.skip('crash-in-snapshot')
    node.onSnapshotCrash = undefined
  }

  /** Restarts a node. One that is still shutting down is killed first. */
  #restart(node: SimNode): void {
    if (node.running?.isStopping === true) this.#world.crash(node)
    this.#world.start(node)
  }

  #stall(node: SimNode, by: number): Undo {
    node.stall = by
    this.#world.record(rows.stall, node.index, '', by)
    return () => {
      if (node.stall === by) this.#stall(node, 0)
    }
  }

  #throttle(node: SimNode, by: number): Undo {
    node.throttle = by
    this.#world.record(rows.throttle, node.index, '', by)
    return () => {
      if (node.throttle === by) this.#throttle(node, 0)
    }
  }

  /** Gives a node a copy of another node's disk, or its disk of another cluster. */
  #swapDisk(node: SimNode, from: NodeId | undefined): void {
    const world = this.#world
    if (from === undefined) {
      const disk = this.#hooks.foreign?.get(node.id)
      if (disk !== undefined) this.#swap(node, 'foreign', disk)
      return
    }
    const other = world.nodes.get(this.#id(from) ?? '')
    if (other === undefined || other === node) return
    const disk = { kept: other.disk.saved(), incarnation: other.incarnation }
    this.#swap(node, 'copied', disk, other.index)
  }

  #swap(node: SimNode, name: 'foreign' | 'copied', disk: DetachedDisk, owner?: number): void {
    const own = this.#world.replaceDisk(node, name, disk, owner)
    if (!this.#originalDisks.has(node.id)) this.#originalDisks.set(node.id, own)
  }

  /** Restores the disk that was swapped out. */
  #restoreDisk(node: SimNode): void {
    const own = this.#originalDisks.get(node.id)
    if (own !== undefined) this.#world.replaceDisk(node, 'own', own)
    this.#originalDisks.delete(node.id)
  }

  #intrude({ stranger, from, to }: Fault & { do: 'intrude' }): void {
    const name = this.#id(from) ?? ''
    const receiver = this.#id(to) ?? ''
    const sender = this.#participant(name)
    const message = this.#hooks.forged?.(stranger, name, receiver)
    if (sender === undefined || message === undefined) return
    this.#world.network.intrude(stranger, sender, receiver, message)
  }

  #clock(owner: SimNode | SimClient, jump: number | undefined, rate: number | undefined): Undo {
    const world = this.#world
    const { clock, index } = owner
    const before = clock.rate
    if (jump !== undefined) clock.jump(microseconds(jump))
    if (rate !== undefined) world.setRate(owner, rate)
    const offset = Math.round(clock.offset(world.now))
    const row = world.record(rows.clock, index, '', offset)
    if ('disk' in owner) world.notifyObserver(owner, row)
    return () => this.#clock(owner, jump === undefined ? undefined : -jump, before)
  }

  #links(which: (link: Link) => boolean): Link[] {
    return [...this.#world.topology.links()].filter((link) => link.from !== link.to && which(link))
  }

  #between(from: string, to: string, both = false): Link[] {
    const a = this.#id(from)
    const b = this.#id(to)
    return this.#links(
      (link) =>
        (link.from.id === a && link.to.id === b) ||
        (both && link.from.id === b && link.to.id === a),
    )
  }

  #cutAll(links: readonly Link[]): Undo {
    const cut = links.map((link) => {
      link.cuts++
      if (link.cuts === 1) this.#record('cut', link, 0)
      return { link, generation: link.generation }
    })
    return () => {
      for (const { link, generation } of cut) {
        if (link.generation !== generation) continue
        link.cuts--
        if (link.cuts === 0) this.#onLinkHealed(link)
      }
    }
  }

  #healLink(link: Link): void {
    const wasCut = link.cuts > 0
    link.cuts = 0
    link.generation++
    if (wasCut) this.#onLinkHealed(link)
  }

  /** A restored link is a new connection, so the old one closes. */
  #onLinkHealed(link: Link): void {
    this.#world.hangUp(link, this.#record('mend', link, 0))
  }

  #setLinks(kind: 'slow' | 'lose', links: readonly Link[], value: number): Undo {
    const field = kind === 'slow' ? 'extraDelay' : 'extraLoss'
    for (const link of links) {
      link[field] = value
      this.#record(kind, link, value)
    }
    return () => {
      for (const link of links) {
        if (link[field] !== value) continue
        link[field] = 0
        this.#record(kind, link, 0)
      }
    }
  }

  #record(kind: 'cut' | 'mend' | 'slow' | 'lose', link: Link, value: number): number {
    const world = this.#world
    const { from, to } = link
    return world.trace.add(
      world.now,
      world.steps,
      rows[kind],
      from.index,
      to.index,
      world.cause,
      '',
      value,
    )
  }
}

function isRole(name: string): boolean {
  return name.startsWith('@')
}
