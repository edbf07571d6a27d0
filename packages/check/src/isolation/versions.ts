import { IntList } from '../columns/int-list.ts'

/** The committed writes whose order the history leaves open. Versions are numbered. */
export class Versions {
  /** The step that wrote each version. */
  readonly writes: IntList = new IntList()
  /** The transactions that read version `v` are `readers[readerStarts[v]]` up to `readers[readerStarts[v + 1]]`. */
  readonly readerStarts: IntList = new IntList()
  readonly readers: IntList = new IntList()

  constructor() {
    this.readerStarts.push(0)
  }

  /** Adds the versions of one key. A transaction may have only one. */
  addKey(writes: readonly number[], readersOf?: (write: number) => readonly number[]): void {
    if (writes.length < 2) return
    for (const write of writes) {
      this.writes.push(write)
      for (const reader of readersOf?.(write) ?? []) this.readers.push(reader)
      this.readerStarts.push(this.readers.length)
    }
  }
}
