/**
 * The required members of interfaces, as lines `requires ENTRY INTERFACE MEMBER ...`. Users implement our
 * interfaces as adapters, options and test doubles, so their programs stop compiling if one gains such a member.
 */

export function requirementOf(specifier: string, name: string, members: readonly string[]): string {
  return ['requires', specifier, name, ...members].join(' ')
}

export function isRequirement(line: string): boolean {
  return line.startsWith('requires ')
}

/** The members that a recorded interface requires now, and did not require before. */
export function newlyRequired(
  record: readonly string[],
  now: readonly string[],
): readonly string[] {
  const recorded = byInterface(record)
  return [...byInterface(now)].flatMap(([name, members]) => {
    const before = recorded.get(name) ?? members
    return members.filter((one) => !before.includes(one)).map((one) => `${name}.${one}`)
  })
}

function byInterface(lines: readonly string[]): ReadonlyMap<string, readonly string[]> {
  return new Map(
    lines.filter(isRequirement).map((line) => {
      const [, specifier, name, ...members] = line.split(' ')
      return [`${specifier} ${name}`, members]
    }),
  )
}
