import type { Random } from '../ports.ts'

const clusterIdMax = 2 ** 32

/** Draws a cluster ID ('founding') from 1 to 2 ** 32. It distinguishes clusters with the same name and nodes. */
export function drawFounding(source: Random): number {
  return 1 + Math.floor(source.random('founding') * clusterIdMax)
}
