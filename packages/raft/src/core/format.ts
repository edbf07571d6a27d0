import { textBytes } from '@lockstep/process/validation'

/**
 * How the core handles commands, results and states, which it does not understand.
 *
 * All of them are plain data: JSON can say them whole, and they are at most 100 levels deep. The
 * core sees to that first, and then asks the format. `isCommand`, `isQuery`, `isResult` and
 * `isPiece` should refuse unknown fields, because everything that they accept is kept and sent on.
 * If they also look at every field of each value, the format is strict.
 */
export interface Format<Command = unknown, Result = unknown, State = unknown, Query = unknown> {
  /** Whether a value from a client or a peer is a command. Any plain data if not given. */
  isCommand(value: unknown): boolean
  /** Whether a value from a client is a question. Any plain data if not given. */
  isQuery(value: unknown): boolean
  /** Whether a value from a node is a result. Any plain data if not given. */
  isResult(value: unknown): boolean
  /**
   * Whether the questions above accept only plain data, so that the core need not look at each value
   * a second time. `false` if not given.
   */
  readonly isStrict: boolean
  /**
   * What is wrong with a value that is not a command or not a question, as the end of a sentence:
   * ' must be a number'. The client that sent the value gets this text.
   */
  explain(value: unknown): string
  /**
   * The question in a command that only reads, and so needs no entry in the log. There is none if
   * not given.
   */
  queryIn(command: Command): Query | undefined
  /**
   * Whether a command is a small sign of life, such as the renewal of a lease. It overtakes the commands
   * that wait in its client, and a busy leader has room for it. None is if not given.
   */
  isUrgent?(command: Command): boolean
  /** About how many bytes a command takes in a message. The length of its JSON if not given. */
  commandBytes(command: Command): number
  /** About how many bytes a result takes. The length of its JSON if not given. */
  resultBytes(result: Result): number
  /**
   * How a state is cut into pieces for a follower. If not given, the leader writes a large state as
   * JSON in one step, and sends slices of that.
   */
  readonly pieces: Pieces<State>
}

/** How a large state travels: in pieces, each small enough for a message. */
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
  /** About how many bytes a piece takes. */
  bytes(piece: Piece): number
  /** Whether a value from a peer is a piece. */
  isPiece(value: unknown): boolean
  /** Begins to put a state together. */
  assemble(): Assembly<State, Piece>
}

/** A state that is being put together from its pieces, which come in their order. */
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

/** The format of plain data about which nothing else is known. */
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
