import type { BeanDefinition } from '../ioc/definition.ts'

type Find<T> = (bean: object, definition: BeanDefinition) => T

/**
 * Memoizes `find` by bean definition and class. A bean with a function in a field has methods that its class
 * lacks, so it is searched each time.
 */
export function perClass<T>(find: Find<T>): Find<T> {
  const known = new WeakMap<BeanDefinition, { readonly prototype: unknown; readonly found: T }>()
  return (bean, definition) => {
    if (definition.scope === 'singleton' || hasOwnMethod(bean)) return find(bean, definition)
    const prototype: unknown = Object.getPrototypeOf(bean)
    let last = known.get(definition)
    if (last === undefined || last.prototype !== prototype) {
      last = { prototype, found: find(bean, definition) }
      known.set(definition, last)
    }
    return last.found
  }
}

function hasOwnMethod(bean: object): boolean {
  return Object.getOwnPropertyNames(bean).some(
    (name) => typeof Object.getOwnPropertyDescriptor(bean, name)?.value === 'function',
  )
}
