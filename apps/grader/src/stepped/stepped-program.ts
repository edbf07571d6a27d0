import { clippedToFit } from '@lockstep/process/internal'
import { hash } from 'node:crypto'
import { type NodeId, unreachable } from '@lockstep/process'
import type { AsyncNode, AsyncNodeView } from '@lockstep/sim'
import { SubmissionError } from '../answer/submission-error.ts'
import { type Observer, Program } from '../answer/program.ts'
import { failureOf, withLineOf } from './failure.ts'
import { type Effect, type Input, readEffect } from './protocol.ts'
import type { StepOutput } from './relay.ts'

/** Waiting for an already completed effect delivers the next input within the same simulator step. */
const inputsPerStepMax = 10_000
/** The capacity of the output cache in characters, keys included. */
const outputsLengthMax = 30_000_000

/** Runs consecutive steps of the program, and returns the output of each. */
type Exchange = (inputs: readonly string[]) => readonly StepOutput[]

interface Step {
  readonly input: string
  /** A hash of this input and all earlier ones of its incarnation. */
  readonly historyHash: string
}

/** One start of a node. */
interface Incarnation {
  readonly self: AsyncNode
  /** Resolves the handlers of the messages that the program has not replied to, by their ids. */
  readonly unanswered: Map<number, (value: unknown) => void>
  lastId: number
  /** A hash of all its inputs. */
  historyHash: string
  /** The steps that were answered from the cache. The program gets them before its next new one. */
  readonly skipped: Step[]
}

/** A submission that runs in another process. Applies the effects it prints to the simulated node. */
export class SteppedProgram extends Program {
  readonly #exchange: Exchange
  /** The program's output by input-history hash, to detect nondeterminism and to skip known steps. */
  readonly #outputs = new Map<string, string>()
  #outputsLength = 0
  #inputs = 0
  /** The observer of the last run that had a mistake. */
  #failedObserver: Observer | undefined

  constructor(exchange: Exchange) {
    super('')
    this.#exchange = exchange
  }

  override stepped(): void {
    super.stepped()
    this.#inputs = 0
  }

  override startNode(self: AsyncNode, { durable }: AsyncNodeView): void {
    const { id: node, nodes } = self
    const [disk, seed] = [Object.fromEntries(durable), Math.floor(self.random() * 2 ** 32)]
    const incarnation = { self, unanswered: new Map(), lastId: 0, historyHash: '', skipped: [] }
    this.#step(incarnation, { node, event: 'start', nodes, disk, seed })
  }

  #step(incarnation: Incarnation, input: Input): void {
    // An observed run goes on up to the mistake, so that the report has its log.
    const isReplay = this.observer !== undefined && this.observer !== this.#failedObserver
    if (this.mistake !== undefined && !isReplay) return
    try {
      if (++this.#inputs > inputsPerStepMax) {
        throw new SubmissionError({
          say: 'endless-step',
          node: input.node,
          count: inputsPerStepMax,
        })
      }
      const effects = this.#effectsOf(incarnation, JSON.stringify(input))
      for (const effect of effects) withLineOf(effect, () => this.#apply(incarnation, effect))
    } catch (error) {
      this.#failedObserver = this.observer
      this.report(error)
    }
  }

  /**
   * A step that the program has answered before is skipped, unless the run keeps a log. Before a new step the program
   * catches up on the skipped ones, and must answer them as it did then.
   */
  #effectsOf(incarnation: Incarnation, input: string): readonly Effect[] {
    const { self, skipped } = incarnation
    incarnation.historyHash = hash('sha1', incarnation.historyHash + input, 'base64')
    const step = { input, historyHash: incarnation.historyHash }
    const known = this.#outputs.get(step.historyHash)
    if (known !== undefined && this.observer === undefined) {
      skipped.push(step)
      // Parsed anew, so that no two runs share a message's body.
      return known === '' ? [] : known.split('\n').map((line) => effectOf(self.id, line))
    }
    const steps = [...skipped.splice(0), step]
    const outputs = this.#exchange(steps.map((one) => one.input))
    return steps.map((one, at) => this.#read(self.id, one, outputs[at] as StepOutput)).at(-1) ?? []
  }

  #read(node: NodeId, step: Step, { lines, logs }: StepOutput): readonly Effect[] {
    for (const line of logs) this.log([line])
    const effects = lines.map((line) => effectOf(node, line))
    for (const effect of effects) {
      if (effect.do === 'log') this.#logAs(node, effect.text)
      if (effect.do === 'fail') throw failureOf(node, effect)
    }
    // A log may differ between two runs, as the address in an object's default text does.
    this.#remember(node, step, lines.filter((_, at) => effects[at]?.do !== 'log').join('\n'))
    return effects
  }

  #logAs(node: NodeId, text: string): void {
    if (this.observer !== undefined)
      this.log([`${Math.round(this.observer.nowMs())} ms  ${node}: ${text}`])
  }

  #remember(node: NodeId, { input, historyHash }: Step, printed: string): void {
    const before = this.#outputs.get(historyHash)
    if (before === printed) return
    if (before !== undefined) {
      const facts = {
        node,
        input: abbreviated(input),
        first: abbreviated(before.replaceAll('\n', ' ')),
        second: abbreviated(printed.replaceAll('\n', ' ')),
      }
      throw new SubmissionError({ say: 'not-repeated', ...facts })
    }
    this.#outputsLength += historyHash.length + printed.length
    if (this.#outputsLength > outputsLengthMax) {
      this.#outputs.clear()
      this.#outputsLength = 0
    }
    this.#outputs.set(historyHash, printed)
  }

  #apply(incarnation: Incarnation, effect: Effect): void {
    const { self, unanswered } = incarnation
    const report = (id: number, result: Promise<unknown>): void =>
      void result.then((value) =>
        this.#step(incarnation, { node: self.id, event: 'done', id, value }),
      )
    switch (effect.do) {
      case 'on':
        return self.on(effect.type, async (body, from) => {
          const reply = await this.#deliver(incarnation, from, effect.type, body)
          this.returnLine = effect.line
          return reply
        })
      case 'reply': {
        const resolve = unanswered.get(effect.id)
        if (resolve === undefined) {
          throw badEffect(self.id, JSON.stringify(effect), 'no message with this id awaits a reply')
        }
        unanswered.delete(effect.id)
        return resolve(effect.value)
      }
      case 'send':
        return self.send(effect.to, effect.type, effect.body)
      case 'call':
        return report(effect.id, self.call(effect.to, effect.type, effect.body, effect.timeoutMs))
      case 'ask':
        return report(effect.id, self.ask(effect.to, effect.type, effect.body))
      case 'quorum':
        return report(effect.id, self.quorum(effect.type, effect.body, effect.count))
      case 'set':
        return self.durable<unknown>(effect.name, null).set(effect.value)
      case 'sync':
        return report(effect.id, self.sync())
      case 'sleep':
        return report(effect.id, self.sleep(effect.ms))
      case 'show':
        return self.show(effect.name, effect.value)
      case 'log':
      case 'fail':
        return
      default:
        return unreachable(effect)
    }
  }

  #deliver(incarnation: Incarnation, from: NodeId, type: string, body: unknown): Promise<unknown> {
    const id = ++incarnation.lastId
    return new Promise((resolve) => {
      incarnation.unanswered.set(id, resolve)
      this.#step(incarnation, { node: incarnation.self.id, event: 'message', id, from, type, body })
    })
  }
}

function effectOf(node: NodeId, line: string): Effect {
  const effect = readEffect(line)
  if (typeof effect === 'string') throw badEffect(node, line, effect)
  return effect
}

function badEffect(node: NodeId, line: string, why: string): SubmissionError {
  return new SubmissionError({
    say: 'bad-effect',
    node,
    printed: abbreviated(line),
    reason: abbreviated(why),
  })
}

function abbreviated(text: string): string {
  return clippedToFit(text, 200)
}
