import type { ClassPicture, SequenceDiagram, StateGraph, TracedBox } from '@lockstep/patterns/lab'
import type { Track } from './track.ts'
import type { SessionMessage } from '../session/session.ts'

/** A traced run has no time of its own. At 1/20 of real time, a step takes 0.4 seconds. */
const stepUs = 20_000
const defaultSpeed = 1 / 40

/** A traced run as the page holds it. Each step of its diagram is a row for the player. */
export class TracedRun implements Track {
  readonly id: string
  readonly diagram: SequenceDiagram
  readonly pictures: readonly ClassPicture[]
  readonly lines: readonly string[]
  readonly boxes: readonly (readonly TracedBox[])[]
  readonly graphs: readonly StateGraph[]
  /** Rows where a scene begins. */
  readonly scenes: readonly number[]

  constructor({ experiment, diagram, pictures, lines, boxes, graphs }: SessionMessage<'traced'>) {
    this.id = experiment
    this.diagram = diagram
    this.pictures = pictures
    this.lines = lines
    this.boxes = boxes
    this.graphs = graphs
    this.scenes = diagram.steps.flatMap(({ type }, row) => (type === 'scene' ? [row] : []))
  }

  get length(): number {
    return this.diagram.steps.length
  }

  get end(): number {
    return this.length * stepUs
  }

  get delay(): number {
    return 0
  }

  speedAt(): number {
    return defaultSpeed
  }

  rowAt(at: number): number {
    return Math.min(this.length, Math.floor(at / stepUs)) - 1
  }

  timeOf(row: number): number {
    return (row + 1) * stepUs
  }

  eventEnd(row: number): number {
    return row
  }

  eventFrom(row: number, by: 1 | -1): number {
    return Math.max(-1, Math.min(this.length - 1, row + by))
  }
}
