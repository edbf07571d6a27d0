import { InvalidArgumentError, Option } from 'commander'

/** The option that changes a setting. `read` turns the text after the `=` into its value. */
export function setOption(read: (text: string) => unknown = guessedValue): Option {
  const text = 'a setting of the lab; may be given more than once'
  // The last value of a name wins.
  return new Option('--set <name=value>', text).argParser((given, before: object | undefined) => {
    const cut = given.indexOf('=')
    if (cut < 1) throw new InvalidArgumentError('Write it as name=value.')
    return { ...before, [given.slice(0, cut)]: read(given.slice(cut + 1)) }
  })
}

/** Parses a boolean, a number or a string. */
function guessedValue(text: string): boolean | number | string {
  if (text === 'true' || text === 'false') return text === 'true'
  const number = Number(text)
  return text === '' || Number.isNaN(number) ? text : number
}
