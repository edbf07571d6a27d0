/** Round values from `from` to `to`, at most about `count` of them. */
export function ticksBetween(from: number, to: number, count: number): readonly number[] {
  const rough = (to - from) / Math.max(1, count)
  if (!(rough > 0 && Number.isFinite(rough))) return []
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10)
  const first = Math.ceil(from / step)
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step)
}
