import { IdError, type LayoutOptions, SnowflakeLayout } from '@lockstep/idgen'
import { InvalidArgumentError } from 'commander'

/** Parses the field widths of a Snowflake id: time, turn (clock sequence), worker and sequence, as in `41,2,5,3`. */
export function layout(text: string): LayoutOptions {
  const widths = text.split(',').map(Number)
  const [timeBits, turnBits, workerBits, sequenceBits] =
    widths.length === 3 ? widths.toSpliced(1, 0, 0) : widths
  if (widths.length > 4 || timeBits === undefined || turnBits === undefined) throw unreadable()
  if (workerBits === undefined || sequenceBits === undefined) throw unreadable()
  try {
    const options = { timeBits, turnBits, workerBits, sequenceBits }
    void new SnowflakeLayout(options)
    return options
  } catch (error) {
    if (error instanceof IdError) throw new InvalidArgumentError(error.message)
    throw error
  }
}

function unreadable(): Error {
  return new InvalidArgumentError(
    'Give the bits of time, worker and sequence, as in 41,10,12. The clock sequence (turn) follows the time, as in 41,2,5,3.',
  )
}

/** Describes a layout's field widths. */
export function layoutText(of: SnowflakeLayout): string {
  const { timeBits, turnBits, workerBits, sequenceBits } = of
  const turn = turnBits === 0 ? '' : `${turnBits} of turn, `
  return `${timeBits} bits of time, ${turn}${workerBits} of worker, ${sequenceBits} of sequence`
}
