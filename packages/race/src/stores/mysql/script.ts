/** The grammar of the `mysql` client, which carries out its own commands and sends the rest. Where MariaDB's client or MySQL's accepts a text, so does this. */
import { inferRules, SqlLexer } from '@lockstep/process/internal'

/** A statement of an SQL file, without its delimiter and the comments before it. */
export interface ScriptStatement {
  readonly sql: string
  readonly line: number
}

/** A command that is left to the caller: `source`, or one that is not supported. */
export interface ClientCommand {
  readonly command: string
  readonly argument: string
  readonly line: number
}

/** What a file shares with those that it reads by `source`. */
export interface ClientState {
  delimiter: string
}

/** These only change what the client prints, or act on a statement that has not begun. */
const idleCommands =
  'clear ego go help nopager notee nowarning pager print prompt rehash sandbox status tee warnings'
const otherCommands =
  'charset connect delimiter edit exit query_attributes quit resetconnection source system use'
/** The commands by the character after a backslash. */
const shortCommands = new Map(
  '.source !system Ccharset ddelimiter eedit qquit rconnect uuse xresetconnection Ppager Rprompt Ttee'
    .split(' ')
    .map((entry) => [entry.charAt(0), entry.slice(1)]),
)
/** A short command without an argument need not end its line. */
const idleShortCommand = /\\[-#?cGghnpstWw]/y
const commandLine = new RegExp(
  String.raw`(?:\\(\S)|(${`${idleCommands} ${otherCommands}`.replaceAll(' ', '|')})(?![\w:]))[ \t]*([^\n]*)`,
  'iy',
)
const firstWord = /^(?:(['"`])((?:(?!\1).|\1\1)+)\1|[^\s;]+)/
/** Before a statement, MariaDB's client needs no space after `--`. */
const blank = /\s+|--[^\n]*/y
/** `\N` is NULL, and `\-` stands in a comment at the top of MariaDB's dumps. */
const innerCommand = /\\[^N-]/y

/** Splits a file. The caller must carry out each `source` before it takes the next entry, since that may change the delimiter. */
export function* splitScript(
  text: string,
  client: ClientState = { delimiter: ';' },
): Generator<ScriptStatement | ClientCommand> {
  const script = text.replaceAll('\r\n', '\n')
  // The lexer would take an apostrophe in such a comment for a quote.
  const lexer = new SqlLexer(script, inferRules(script.replaceAll(/^--\S.*/gm, ''), 'mysql'))
  const matchAt = (pattern: RegExp, offset: number): RegExpExecArray | null => {
    pattern.lastIndex = offset
    return pattern.exec(script)
  }
  let [line, counted] = [1, 0]
  for (let at = 0; at < script.length;) {
    const skipped = matchAt(blank, at) ?? matchAt(idleShortCommand, at)
    const span = skipped === null ? lexer.spanAt(at) : undefined
    if (skipped !== null || (span?.type === 'comment' && span.isClosed)) {
      at = span?.end ?? at + (skipped?.[0].length ?? 0)
      continue
    }
    for (; counted < at; counted++) if (script[counted] === '\n') line++
    const found = commandIn(matchAt(commandLine, at), client.delimiter)
    if (found !== undefined) {
      const { command, argument, length } = found
      at += length
      if (command === 'exit' || command === 'quit') return
      if (command === 'delimiter') client.delimiter = argument
      else if (command === 'use') yield { sql: `use \`${argument.replaceAll('`', '``')}\``, line }
      else if (command === 'charset') yield { sql: `set names ${argument}`, line }
      else if (!idleCommands.split(' ').includes(command)) yield { command, argument, line }
      continue
    }
    let end = span?.end ?? at
    const endsAt = (offset: number): boolean =>
      script.startsWith(client.delimiter, offset) ||
      (script[offset] === '\\' && matchAt(innerCommand, offset) !== null)
    while (end < script.length && !endsAt(end)) end = lexer.spanAt(end)?.end ?? end + 1
    const ending = script.startsWith(client.delimiter, end)
      ? client.delimiter
      : script.slice(end, end + 2)
    const sql = script.slice(at, end).trimEnd()
    if (![client.delimiter, '', '\\g', '\\G', '\\q', '\\c'].includes(ending))
      yield { command: `${ending} within a statement`, argument: '', line }
    else if (sql !== '' && ending !== '\\c') yield { sql, line }
    if (ending === '\\q') return
    at = end + ending.length
  }
}

/** A command ends with its line, or at the delimiter. Returns undefined for a `USE` that only the server can read. */
function commandIn(
  match: RegExpExecArray | null,
  delimiter: string,
): (Omit<ClientCommand, 'line'> & { readonly length: number }) | undefined {
  if (match === null) return undefined
  const [whole, letter = '', name, rest = ''] = match
  const command = name?.toLowerCase() ?? shortCommands.get(letter) ?? `\\${letter}`
  const [, quote = '', quoted] = firstWord.exec(rest) ?? []
  const unquoted = quoted?.replaceAll(quote + quote, quote)
  if (command === 'delimiter') {
    const [argument = delimiter] = /^\S+/.exec(rest) ?? []
    return { command, argument: unquoted ?? argument, length: whole.length }
  }
  const from = quoted === undefined ? 0 : quoted.length + 2
  const [tail = ''] = rest.slice(from).split(/\s(?:#|-- )/, 1)
  const end = tail.indexOf(delimiter)
  const own = tail.slice(0, end < 0 ? undefined : end).trim()
  const argument = unquoted ?? (command === 'source' ? own : (firstWord.exec(own)?.[0] ?? ''))
  if (command === 'use' && /^($|\/\*)/.test(argument)) return undefined
  const length = end < 0 ? whole.length : whole.length - rest.length + from + end + delimiter.length
  return { command, argument, length }
}
