/** A separate chunk, because only a link with a scenario needs the decompressor. */
export { decodeLink } from '@lockstep/sim'
