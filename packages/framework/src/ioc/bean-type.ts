/**
 * An injection token for an interface, because interfaces are erased at run time.
 *
 * Two tokens are two types, even if they have the same name.
 */
export class Token<T> {
  readonly name: string
  /** Exists only for the compiler, which needs it to tell tokens of different types apart. */
  declare protected readonly type: T

  constructor(name: string) {
    this.name = name
  }
}

/** A class, abstract or not, with any constructor. */
export type BeanClass<T> = abstract new (...dependencies: never[]) => T

/** A class whose constructor is private, and whose `open` creates its instances, such as `Coordinator`. */
export interface OpenedClass<T> {
  readonly name: string
  readonly prototype: T
  open(...parameters: never[]): unknown
}

/** The key of a lookup by type: the bean's class, a superclass, or an interface's token. */
export type BeanType<T> = BeanClass<T> | OpenedClass<T> | Token<T>

/** Whether `type` is assignable to the requested type. */
export function isA(type: BeanType<unknown>, lookup: BeanType<unknown>): boolean {
  if (type === lookup) return true
  if (type instanceof Token || lookup instanceof Token) return false
  return type.prototype instanceof (lookup as BeanClass<unknown>)
}
