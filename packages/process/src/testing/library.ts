import type { InterruptibleClock } from '@lockstep/process'

/** The arguments with which a test case opens a library. */
export interface LibrarySetup {
  /** The library must get this clock. It shows real time, and the case can make it jump ahead. */
  readonly clock: InterruptibleClock
  /** Spread these over the valid options, last. They may be wrong on purpose. */
  readonly options: Readonly<Record<string, unknown>>
  /** Give this to every hook that only observes. It may throw or reject. */
  readonly observe: () => unknown
}

/** An open library, with a server or a fake that belongs to it alone. */
export interface LibraryInstance {
  /** The library's own object, which `await using` must close. Left out if it holds nothing. */
  readonly closable?: object
  /** One ordinary, successful operation. `count` differs each time, so that names can differ too. */
  operate(count: number): Promise<unknown>
  /** Makes the library hand out each kind of signal that it has, and resolves with them. */
  signals?(): Promise<readonly unknown[]>
  /**
   * Makes the server fail every request from now on, and starts whatever the library retries in the
   * background. Returns a function that counts the requests that the server has received.
   */
  outage?(): Promise<() => number>
  /** The number of keys, rows or records that the server keeps for the library. */
  keys?(): number | Promise<number>
  /** Stops the server or its fake, after the library has been closed. */
  end?(): void | Promise<void>
}

/** Describes a library to `libraryCases`. */
export interface Library {
  /** The names of its numeric options. `NaN`, -1 and a misspelling of each must be refused. */
  readonly numbers: readonly string[]
  /** Whether it has hooks that only observe. */
  readonly isObserved?: boolean
  /** Whether its option `observer` takes an `Observer`. */
  readonly hasEvents?: boolean
  /** Whether it hands out signals. Its instances must then have `signals`. */
  readonly hasSignals?: boolean
  /** Constructs the library. If that fails, it must end what it has started, and rethrow. */
  open(setup: LibrarySetup): LibraryInstance | Promise<LibraryInstance>
}
