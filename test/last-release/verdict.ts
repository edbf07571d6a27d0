/** Tests of one file that fail for one reason. */
export interface ExpectedFailure {
  readonly file: string
  /** Each title follows those of its suites, as in `suite > test`. */
  readonly tests: readonly string[]
  readonly reason: string
}

export interface TestOutcome {
  readonly name: string
  /** A test that timed out or never ended is `unfinished`, which is never expected. */
  readonly state: 'passed' | 'failed' | 'skipped' | 'unfinished'
}

export interface FileOutcome {
  readonly file: string
  readonly tests: readonly TestOutcome[]
  /** The errors outside of any test, such as those of an import or a hook. */
  readonly errors: readonly string[]
}

export interface Verdict {
  readonly passed: number
  readonly skipped: number
  readonly expected: number
  /** One line for each thing that fails the run. */
  readonly problems: readonly string[]
}

/** Compares a run with the expected failures. A filter or a shard may have run only some of the `publicFiles`. */
export function verdictOf(
  outcomes: readonly FileOutcome[],
  failures: readonly ExpectedFailure[],
  publicFiles: readonly string[],
): Verdict {
  const counts = { passed: 0, skipped: 0, expected: 0 }
  const problems = failures
    .filter(({ file }) => !publicFiles.includes(file))
    .map(({ file }) => `expected to fail, but not a public test file: ${file}`)
  for (const { file, tests, errors } of outcomes) {
    const listed = failures.flatMap((failure) => (failure.file === file ? failure.tests : []))
    problems.push(...errors.map((error) => `failed: ${file}: ${error}`))
    for (const name of listed) {
      if (!tests.some((test) => test.name === name))
        problems.push(`expected to fail, but does not exist: ${file} > ${name}`)
    }
    for (const { name, state } of tests) {
      const isListed = listed.includes(name)
      if (isListed && state === 'failed') counts.expected++
      else if (isListed && state === 'passed')
        problems.push(`expected to fail, but passed: ${file} > ${name}`)
      else if (state === 'passed' || state === 'skipped') counts[state]++
      else problems.push(`${state}: ${file} > ${name}`)
    }
  }
  return { ...counts, problems }
}
