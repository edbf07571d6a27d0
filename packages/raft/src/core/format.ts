import { textBytes } from '@lockstep/process/validation'

/**
 * Validates, measures and splits commands, results and states, which are opaque to Raft.
 *
 * All of them are plain data: fully representable in JSON, and at most 100 levels deep. The core checks that
 * first, and then calls the format. `isCommand`, `isQuery`, `isResult` and `isPiece` should reject unknown
 * fields, because everything that they accept is stored and replicated. If they also check every field of
 * each value, the format is strict.
 */
export interface Format<Command = unknown, Result = unknown, State = unknown, Query = unknown> {
  /** Whether a value from a client or a peer is a command. By default any plain data is. */
  isCommand(value: unknown): boolean
  /** Whether a value from a client is a query. By default any plain data is. */
  isQuery(value: unknown): boolean
  /** Whether a value from a node is a result. By default any plain data is. */
  isResult(value: unknown): boolean
  /**
   * Whether the predicates above accept only plain data, so that the core can skip its own check. `false` by
   * default.
   */
  readonly isStrict: boolean
  /**
   * Explains why a value is not a valid command or query, as the end of a sentence: ' must be a number'. The
   * client receives this message.
   */
  explain(value: unknown): string
  /** The query in a read-only command, which then needs no log entry. None by default. */
  queryIn(command: Command): Query | undefined
  /**
   * Whether a command is a small keep-alive, such as a lease renewal. It skips the client's queue, and an
   * overloaded leader reserves capacity for it. None is by default.
   */
  isUrgent?(command: Command): boolean
  /**
   * How many calls of clients a command stands for, which the leader counts when it waits for a batch. 1 by default.
   *
   * @internal
   */
  callsIn?(command: Command): number
  /**
   * The version of the log from which on all nodes can read a command. Until then the leader rejects it.
   *
   * @internal
   */
  logVersionFor?(command: Command): number
  /** The approximate wire size of a command; its JSON length by default. */
  commandBytes(command: Command): number
  /** The approximate size of a result; its JSON length by default. */
  resultBytes(result: Result): number
  /**
   * How a state is split for a snapshot transfer. By default the leader serializes a large state to JSON in
   * one step, and sends slices of that.
   */
  readonly pieces: Pieces<State>
}

/** Splits a large state into pieces that each fit into a message. */
export interface Pieces<State = unknown, Piece = unknown> {
  /** How many pieces a state has; at least one. */
  count(state: State): number
  /** The pieces in their order, without the first `skip` ones. Equal states give equal pieces. */
  from(state: State, skip: number): Iterable<Piece>
  /**
   * The same pieces in a shorter form, which may refer to earlier pieces. They are written to the disk one
   * by one in place of the state, and sent once the log has version 4. `assemble` takes both forms.
   */
  packedFrom?(state: State, skip: number): Iterable<Piece>
  /** The approximate size of a piece. */
  bytes(piece: Piece): number
  /** Whether a value from a peer is a piece. */
  isPiece(value: unknown): boolean
  /** Starts reassembling a state. To save memory, it may share immutable parts with the state that it replaces. */
  assemble(replaced?: State): Assembly<State, Piece>
}

/** Reassembles a state from its pieces, which arrive in order. */
export interface Assembly<State = unknown, Piece = unknown> {
  add(piece: Piece): void
  /** The state of all pieces that were added. */
  build(): State
}

const whole: Pieces = {
  count: () => 1,
  *from(state, skip) {
    if (skip === 0) yield state
  },
  bytes: jsonBytes,
  isPiece: () => true,
  assemble() {
    let state: unknown
    return { add: (piece) => void (state = piece), build: () => state }
  },
}

/** The default format, for arbitrary plain data. */
export const plainFormat: Format = {
  isCommand: () => true,
  isQuery: () => true,
  isResult: () => true,
  isStrict: false,
  explain: () => ' is not known to the state machine',
  queryIn: () => undefined,
  commandBytes: jsonBytes,
  resultBytes: jsonBytes,
  pieces: whole,
}

/** Fills in the defaults. */
export function completeFormat(format: Partial<Format> = {}): Format {
  return { ...plainFormat, ...format }
}

function jsonBytes(value: unknown): number {
  return value === undefined ? 0 : textBytes(JSON.stringify(value))
}
