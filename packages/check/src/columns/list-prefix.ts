/** The first `length` items of a list that many values share, so that a tape needs to hold it only once. */
export class ListPrefix {
  readonly list: readonly number[]
  readonly length: number

  constructor(list: readonly number[], length: number) {
    this.list = list
    this.length = length
  }
}
