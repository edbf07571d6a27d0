/** How MariaDB and SQLite compare names. Two names mean the same if their keys are equal. */

/** The rule of one server for the names of databases, tables, views and aliases. */
export type NameKey = (name: string) => string

/** The connection's own database, and the rule of its server. */
export interface Names {
  /** The key of the database's name. */
  readonly database: string
  readonly key: NameKey
}

/** Both databases take any character outside of ASCII into an unquoted name, also marks and punctuation. */
export const nameCharacter = '[\\w$\\P{ASCII}]'

/** MariaDB under `lower_case_table_names` 1 or 2. It maps each character alone, and always to one. */
export const caseless: NameKey = (name) =>
  name.replace(/\p{Changes_When_Lowercased}/gu, (letter) => letter.toLowerCase().charAt(0))

/** Ignores case and accents, as MariaDB always does for routines. No other rule takes more names for one. */
export const accentless: NameKey = (name) =>
  name
    .replace(/\P{ASCII}/gu, (character) => {
      const bare = character
        .normalize('NFKD')
        .replace(/(?<=.)\p{M}+/gu, '')
        .normalize()
      const [first = ''] = bare.toLowerCase().toUpperCase()
      return first
    })
    .toUpperCase()
