import { faultText, outcomeText } from '@lockstep/cluster'
import type { Fault, NodeId, WordedFact } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import { type Label, personId } from '@lockstep/sim'
import { faultFact, localizedMessage, translatedBy } from '../session/localized-message.ts'
import type { FromSession, MemberChange, ToSession } from '../session/protocol.ts'
import { parseLine } from '../session/run.ts'
import { aimsAtOthers } from './guest-faults.ts'
import type { LiveMembers } from './members.ts'
import type { LivePeople } from './people.ts'
import type { LiveWorld } from './world.ts'

/** Every fault is kept until the heal, for the nodes that restart. */
const faultsMax = 1_000
/** Stands for all other guests, also those who come later. No scenario places them, so they share a site. */
const unplacedGuest: NodeId = 'g0'

type ActionRequest = Extract<ToSession, { readonly type: 'fault' | 'operate' | 'members' }>

/** Carries out what people do to a live cluster, and records who did it. */
export class LiveActions {
  readonly #world: LiveWorld
  readonly #people: LivePeople
  readonly #members: LiveMembers | undefined
  readonly #onAction: (type: ActionRequest['type']) => void
  #faultsSinceHeal = 0

  /** `onAction` is called for each action that is not refused outright. */
  constructor(
    world: LiveWorld,
    people: LivePeople,
    members: LiveMembers | undefined,
    onAction: (type: ActionRequest['type']) => void,
  ) {
    this.#onAction = onAction
    this.#world = world
    this.#people = people
    this.#members = members
  }

  /** Resolves with the response. Throws a `Refusal`. */
  async handle(asked: ActionRequest, by: NodeId): Promise<FromSession> {
    const fact = await this.#carryOut(asked, by)
    const message = localizedMessage(fact.text, fact, this.#world.lab.words.zh)
    return { type: 'done', request: asked.request, ...message }
  }

  async #carryOut(asked: ActionRequest, by: NodeId): Promise<WordedFact> {
    if (asked.type === 'operate') return this.#operate(asked.line, by)
    if (asked.type === 'members') return this.#changeMembers(asked.change, by)
    const first = await this.#fault(asked.fault, by)
    for (const fault of asked.more ?? []) await this.#fault(fault, by)
    return first
  }

  async #fault(fault: Fault, by: NodeId): Promise<WordedFact> {
    if (fault.do !== 'heal' && this.#faultsSinceHeal >= faultsMax) {
      throw refusal('too-many.faults', '{n} faults since the last heal are the most. Heal first.', {
        n: faultsMax,
      })
    }
    const { faults } = this.#world
    const aimed = await faults.withHolders(fault)
    if (by !== personId) this.#checkGuestFault(aimed, by)
    const applied = await faults.apply(aimed)
    this.#onAction('fault')
    this.#faultsSinceHeal = fault.do === 'heal' ? 0 : this.#faultsSinceHeal + 1
    this.#people.caused(by, applied)
    return { ...faultFact(applied), text: faultText(applied) }
  }

  #checkGuestFault(fault: Fault, guest: NodeId): void {
    const { faults, cluster } = this.#world
    const people = [personId, unplacedGuest]
    if (aimsAtOthers(fault, guest, { sites: faults.sites, servers: cluster.nodes, people }))
      throw refusal(
        'forbidden.client',
        "A guest cannot inject a fault into another person's client.",
      )
  }

  async #operate(line: string, by: NodeId): Promise<WordedFact> {
    const { lab, clients } = this.#world
    const { views, words } = lab
    const op = parseLine(lab, line, clients.get(by).client.nodes)
    this.#people.operates(by)
    let onOutcome: ((what: Label) => void) | undefined
    const outcome = await clients.operate(by, op, () => {
      this.#onAction('operate')
      onOutcome = this.#people.sent(by, op, views.reportOperation?.(op) ?? views.operation(op))
    })
    const text = outcomeText(views, op, outcome)
    const value = outcome.type === 'ok' ? [outcome.value] : []
    const what = views.reportOperation?.(op, ...value) ?? views.operation(op, ...value)
    onOutcome?.(outcome.type === 'ok' ? what : { say: `action-${outcome.type}`, what })
    if (outcome.type === 'ok') return { say: 'operation.done', text }
    const why = outcome.fact ?? translatedBy(words.zh, outcome.why) ?? outcome.why
    throw refusal(outcome.type === 'fail' ? 'not-done' : 'unknown.outcome', '{text}', { text, why })
  }

  async #changeMembers(change: MemberChange, by: NodeId): Promise<WordedFact> {
    if (this.#members === undefined) {
      throw refusal('fixed', "The nodes of '{lab}' are fixed from its start.", {
        lab: this.#world.lab.name,
      })
    }
    this.#onAction('members')
    const fact = await this.#members.change(change)
    this.#people.caused(by, change)
    return fact
  }
}
