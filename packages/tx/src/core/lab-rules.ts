/** The key of the option by which the lab replaces safety rules. No entry point exports the key. */
export const labRules: unique symbol = Symbol('rules of the lab')

/** The option that only the lab can give. */
export interface WithLabRules<Rules> {
  readonly [labRules]?: Rules
}
