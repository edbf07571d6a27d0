/**
 * The key of the option that replaces safety rules of a generator. Only `@lockstep/idgen/lab` exports it, so
 * neither an application nor its configuration can break a rule by mistake.
 */
export const replacedRules: unique symbol = Symbol('replaced rules')
