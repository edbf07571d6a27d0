import { Option } from 'commander'
import { UsageError } from '../terminal/usage.ts'
import type { Results } from './results.ts'
import { inFiles } from './results-in-files.ts'

export function resultsOption(): Option {
  return new Option('--results <place>', 'where campaigns are kept: a directory, or postgres://…')
    .env('LOCKSTEP_RESULTS')
    .default('.lockstep/campaigns')
}

/** Opens the results in a directory or in PostgreSQL, runs `work`, and closes them. */
export async function withResults<Value>(
  location: string,
  work: (results: Results) => Promise<Value>,
): Promise<Value> {
  const results = await open(location)
  try {
    return await work(results)
  } finally {
    await results.close()
  }
}

async function open(location: string): Promise<Results> {
  if (!location.includes('://')) return inFiles(location)
  if (!/^postgres(?:ql)?:/.test(location)) {
    throw new UsageError('--results takes a directory, or postgres://USER@HOST/DATABASE.')
  }
  return (await import('./results-in-postgres.ts')).inPostgres(location)
}
