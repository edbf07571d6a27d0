import type { BeanType } from './bean-type.ts'

/** Looks up beans by type or name. This is the client view of a container. */
export interface BeanFactory {
  /**
   * Returns the one bean of a type. Several beans of the type are told apart by `name`.
   *
   * @throws {BeanError} `asynchronous` if the bean is not ready, and other codes. A prototype that is not
   * ready is lost then.
   */
  getBean<T>(type: BeanType<T>, name?: string): T
  /** Returns the bean with a name. `&name` is the factory of a bean that a `FactoryBean` creates. */
  getBean(name: string): unknown

  /** Works like `getBean`, and waits for beans that are created asynchronously. */
  getBeanAsync<T>(type: BeanType<T>, name?: string): Promise<T>
  /** Works like `getBean`, and waits for beans that are created asynchronously. */
  getBeanAsync(name: string): Promise<unknown>

  /** Whether this factory or an ancestor has a bean with this name or type. */
  containsBean(lookup: string | BeanType<unknown>): boolean
  /** Returns the names of all beans of a type, in order. Beans of ancestor factories come last. */
  getBeanNamesForType(type: BeanType<unknown>): readonly string[]
}
