import { onTestFinished, vi } from 'vitest'

/** Collects the process warnings of the current test, instead of printing them. */
export function warnings(): readonly unknown[] {
  const heard: unknown[] = []
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void heard.push(text))
  onTestFinished(() => spy.mockRestore())
  return heard
}
