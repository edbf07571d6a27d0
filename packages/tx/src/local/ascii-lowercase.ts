/** Folds a name as SQLite and PostgreSQL do, which ignore the case of ASCII letters only. */
export function asciiLowercase(name: string): string {
  return name.replace(/[A-Z]+/g, (letters) => letters.toLowerCase())
}
