import type { Lab } from '../lab/lab.ts'
import type { ResolvedScenario } from '../scenario.ts'
import type { ServerDefinition } from './define-lab.ts'

/** The same lab with other servers, for example ones that follow other rules. */
export function withServers<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  servers: (scenario: ResolvedScenario<Config, Op>) => readonly ServerDefinition[],
): Lab<Config, Op, Value> {
  return {
    ...lab,
    processes: (scenario) => [
      ...servers(scenario).map((server) => ({ is: 'node' as const, ...server })),
      ...lab.processes(scenario).filter(({ is }) => is === 'client'),
    ],
  }
}
