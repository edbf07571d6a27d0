import { type Scale, within, zoomed } from './scale.ts'

/** The timeline's visible time range, and its mapping to pixels. */
export class TimeWindow {
  scale: Scale = { from: 0, to: 1, left: 0, width: 1 }
  /** `undefined` shows the whole run. */
  #shown: readonly [from: number, to: number] | undefined
  #start = 0
  #end = 1
  #cursor = 0

  zoom(factor: number, around: number): void {
    const next = zoomed(
      this.#shown ?? [this.#start, this.#end],
      factor,
      around,
      this.#end,
      this.#start,
    )
    this.#shown = next[1] - next[0] >= this.#end - this.#start ? undefined : next
  }

  pan(by: number): void {
    const [from, to] = this.#shown ?? [this.#start, this.#end]
    if (this.#shown !== undefined)
      this.#shown = within(from + by, to - from, this.#end, this.#start)
  }

  fit(): void {
    this.#shown = undefined
  }

  /** Shows a time range, with padding. */
  show(from: number, to: number): void {
    const room = (to - from) * 0.15
    this.#shown = within(
      from - room,
      Math.min(this.#end - this.#start, to - from + 2 * room),
      this.#end,
      this.#start,
    )
  }

  /** Shows the tail of the run, unless the user has zoomed. */
  showLast(span: number): void {
    if (this.#shown === undefined && this.#end - this.#start > span)
      this.#shown = [this.#end - span, this.#end]
  }

  /** Sets the time that the run's record covers. */
  setRange(start: number, end: number): void {
    this.#start = start
    this.#end = Math.max(start + 1, end)
  }

  /** Moves a zoomed window along before the cursor leaves it. */
  follow(at: number): void {
    const moved = at !== this.#cursor
    this.#cursor = at
    if (this.#shown === undefined || !moved) return
    const [from, to] = this.#shown
    const span = to - from
    if (at > to - span * 0.05) this.#shown = within(at - span * 0.8, span, this.#end, this.#start)
    else if (at < from) this.#shown = within(at - span * 0.2, span, this.#end, this.#start)
  }

  /** Sets the pixels that the window covers. */
  place(left: number, width: number): Scale {
    const [from, to] = this.#shown ?? [this.#start, this.#end]
    this.scale = { from, to, left, width: Math.max(1, width) }
    return this.scale
  }
}
