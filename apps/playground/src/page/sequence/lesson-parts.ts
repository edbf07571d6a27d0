/** The lazily loaded chunk for lessons with traced calls. */
export { SequenceSide } from './sequence-side.tsx'
export { TracedPictures } from './traced-pictures.tsx'
