import { CommandHistory, type CommandResult } from '@lockstep/patterns/behavioral/command'
import { type Fault, type NodeId, unreachable } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import { type Lab, type Participant, type Scenario, type Turn, writeOut } from '@lockstep/sim'
import { withFault, withOperation } from './edits.ts'
import { Inspector } from './inspector.ts'
import { parseLine, type Run, type RunRequest, type Send } from './run.ts'
import { Simulation } from './simulation.ts'

export interface SimulatedRunOptions {
  readonly lab: Lab
  readonly scenario: Scenario
  readonly request: number
  readonly send: Send
  readonly turn: Turn
}

/** An editable simulation. The user's faults and operations are added to the scenario, which is then rerun. */
export class SimulatedRun implements Run {
  readonly #lab: Lab
  readonly #send: Send
  readonly #turn: Turn
  /** An edit is the scenario that replaces the current one. */
  readonly #edits: CommandHistory<Scenario, Scenario>
  #simulation: Simulation
  #inspector: Inspector

  /** Throws a `ScenarioError` for a scenario that cannot run. */
  constructor({ lab, scenario, request, send, turn }: SimulatedRunOptions) {
    this.#lab = lab
    this.#send = send
    this.#turn = turn
    this.#simulation = new Simulation({ lab, scenario, request, send, turn, before: undefined })
    this.#edits = new CommandHistory(this.#simulation.scenario, replacing)
    this.#inspector = new Inspector(lab, this.#simulation.scenario, turn)
  }

  /** Executes the scenario as it was opened. */
  begin(): Promise<void> {
    return this.#simulation.run()
  }

  async handle(request: RunRequest): Promise<void> {
    switch (request.type) {
      case 'fault':
        this.#checkParticipants(request.fault)
        return this.#edit(request, withFault(this.#lab, this.#scenario, request.at, request.fault))
      case 'operate': {
        const nodes = this.#participants.flatMap(({ is, id }) => (is === 'node' ? [id] : []))
        const op = parseLine(this.#lab, request.line, nodes)
        return this.#edit(request, withOperation(this.#scenario, request.at, op))
      }
      case 'undo':
      case 'redo':
        return this.#step(request)
      case 'members':
        throw refusal(
          'not-live.members',
          'Nodes join and leave a live cluster only. Go live first, or open the scenario with another number of nodes.',
        )
      case 'look':
        return this.#sendViews(request)
      case 'tell':
        return this.#describeStep(request)
      case 'message':
        return this.#message(request)
      default:
        return unreachable(request)
    }
  }

  async end(): Promise<void> {
    this.#simulation.cancel()
  }

  get #scenario(): Scenario {
    return this.#simulation.scenario
  }

  #edit({ request }: RunRequest, edited: Scenario): Promise<void> {
    const next = this.#simulate(edited, request)
    this.#edits.execute(edited)
    return this.#replaceBy(next)
  }

  /** Undoes the last edit, or repeats the last one that was undone. */
  #step({ type, request }: RunRequest & { readonly type: 'undo' | 'redo' }): Promise<void> {
    const edits = this.#edits
    const isPossible = type === 'undo' ? edits.canUndo : edits.canRedo
    if (!isPossible) throw refusal(`nothing-to-${type}`, `There is nothing to ${type}.`)
    edits[type]()
    return this.#replaceBy(this.#simulate(edits.state, request))
  }

  #simulate(scenario: Scenario, request: number): Simulation {
    const [lab, send, turn, before] = [this.#lab, this.#send, this.#turn, this.#simulation.sentRows]
    return new Simulation({ lab, scenario, request, send, turn, before })
  }

  #replaceBy(next: Simulation): Promise<void> {
    this.#simulation.cancel()
    this.#simulation = next
    this.#inspector = new Inspector(this.#lab, next.scenario, this.#turn)
    return next.run()
  }

  async #sendViews({ request, step }: RunRequest & { readonly type: 'look' }): Promise<void> {
    const simulation = this.#simulation
    const nodes = await this.#inspector.viewsAt(step)
    if (nodes === undefined || this.#simulation !== simulation) {
      throw refusal('overtaken', 'A newer request replaced this one.')
    }
    this.#send({ type: 'views', request, step, nodes })
  }

  #describeStep({ request, row }: RunRequest & { readonly type: 'tell' }): void {
    const description = this.#simulation.describeStepAt(row)
    if (description === undefined) throw refusal('no-step', 'The run has no row {row}.', { row })
    this.#send({ type: 'told', request, row, ...description })
  }

  #message({ request, row }: RunRequest & { readonly type: 'message' }): void {
    const event = this.#simulation.event(row)
    if (event?.data === undefined) {
      throw refusal('no-message', 'Row {row} carries no message.', { row })
    }
    this.#send({ type: 'message', request, row, message: event.data })
  }

  get #participants(): readonly Participant[] {
    return this.#lab.processes(writeOut(this.#lab, this.#scenario))
  }

  /** Refuses a fault of a participant that the scenario does not have. */
  #checkParticipants(fault: Fault): void {
    const ids = this.#participants.map(({ id }) => id)
    const unknown = namedIn(fault).find((id) => !id.startsWith('@') && !ids.includes(id))
    if (unknown === undefined) return
    throw refusal('unknown-node.participant', 'There is no participant {id}; there are {ids}.', {
      id: unknown,
      ids,
    })
  }
}

/** The participants that a fault names. */
function namedIn(fault: Fault): readonly NodeId[] {
  if ('node' in fault) return [fault.node]
  if ('from' in fault) return [fault.from, fault.to]
  return fault.do === 'partition' ? fault.groups.flat() : []
}

/** The inverse of a replacement is to put the former scenario back. */
function replacing(state: Scenario, next: Scenario): CommandResult<Scenario, Scenario> {
  return { state: next, inverse: state }
}
