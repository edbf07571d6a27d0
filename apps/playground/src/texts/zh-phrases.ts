/** A module of its own, so that the page can download it late. */
export { commonPhrasesZh } from '@lockstep/sim'
