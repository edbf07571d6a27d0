/** Writes a human-readable line to stdout. */
export function printLine(line = ''): void {
  process.stdout.write(`${line}\n`)
}

/** Writes a diagnostic line to stderr, where it does not mix with results. */
export function printDiagnostic(line: string): void {
  process.stderr.write(`${line}\n`)
}

/** Writes the one JSON document of a command that was called with `--json`. */
export function printJson(value: unknown): void {
  process.stdout.write(`${JSON.stringify(value, null, 2)}\n`)
}

/** Ends quietly when the reader of our output goes away, as in `lockstep list | head -1`. */
export function endOnBrokenPipe(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EPIPE') process.exit()
      throw error
    })
  }
}

/** Rows as aligned columns, two spaces apart. A row with one cell, such as a sentence, widens no column. */
export function table(rows: readonly (readonly string[])[]): string[] {
  const widths: number[] = []
  for (const row of rows.filter(({ length }) => length > 1)) {
    for (const [column, cell] of row.entries()) {
      widths[column] = Math.max(widths[column] ?? 0, cell.length)
    }
  }
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  )
}

export function printTable(rows: readonly (readonly string[])[]): void {
  for (const line of table(rows)) printLine(line)
}

/** One table row for each line, with the label in the first. */
export function labelled(label: string, lines: readonly string[]): string[][] {
  return lines.map((line, index) => [index === 0 ? label : '', line])
}
