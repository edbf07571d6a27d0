/** A tab in any browser. Playwright drives only its own builds of Firefox and WebKit, and not those of Debian. */
export interface Tab {
  open(url: string): Promise<void>
  /** Evaluates an expression in the page, and waits for it if it is a promise. The result must be JSON. */
  evaluate(expression: string): Promise<unknown>
  /** Clicks at a point of the viewport. */
  click(x: number, y: number): Promise<void>
  close(): Promise<void>
}

/** The longest wait for a browser's start, or for one command. */
export const commandMsMax = 100_000

/** WebDriver's input actions for a click. */
export function clickAt(x: number, y: number): readonly object[] {
  const actions = [
    { type: 'pointerMove', x, y },
    { type: 'pointerDown', button: 0 },
    { type: 'pointerUp', button: 0 },
  ]
  return [{ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions }]
}
