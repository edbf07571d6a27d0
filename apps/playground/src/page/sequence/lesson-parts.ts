/** What only the lessons with traced calls need, as one download. */
export { SequenceSide } from './sequence-side.tsx'
export { TracedPictures } from './traced-pictures.tsx'
