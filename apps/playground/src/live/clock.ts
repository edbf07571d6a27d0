/** The time of trace events: microseconds since 1970, on a monotonic clock. */
export function microseconds(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * 1000)
}
