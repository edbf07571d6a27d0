/** Output fields of earlier releases. */

/** An experiment of `list --json`, with `summary` and `steps` under their earlier names too. */
export function withDeprecatedFields<Experiment extends { summary: unknown; steps: unknown }>(
  experiment: Experiment,
): Experiment & { readonly story: unknown; readonly watch: unknown } {
  return { ...experiment, story: experiment.summary, watch: experiment.steps }
}
