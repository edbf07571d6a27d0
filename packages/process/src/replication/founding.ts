import type { Random } from '../ports.ts'

const foundingMax = 2 ** 32

/**
 * Draws the founding of a new cluster: a whole number from 1 to 2 ** 32. The founding tells apart two
 * clusters that have the same name and the same nodes.
 */
export function drawFounding(source: Random): number {
  return 1 + Math.floor(source.random('founding') * foundingMax)
}
