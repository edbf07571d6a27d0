import { Token } from './bean-type.ts'
import type { BeanDefinition } from './definition.ts'

/**
 * Hooks into every bean's lifecycle, and may replace the bean.
 *
 * All methods are optional, and a method that returns `undefined` changes nothing. Methods may be
 * asynchronous, except `getEarlyBeanReference`. Processors with a smaller `order` come first.
 */
export interface BeanPostProcessor {
  /** May return a substitute, in which case the bean is never instantiated. */
  postProcessBeforeInstantiation?(definition: BeanDefinition): unknown
  /** Is called with the new instance and its definition. */
  postProcessMergedBeanDefinition?(definition: BeanDefinition, bean: unknown): unknown
  /** Returns the reference that beans in a cycle get before this bean is finished. */
  getEarlyBeanReference?(bean: unknown, definition: BeanDefinition): unknown
  /** May inject properties itself. Returns false to skip the container's injection. */
  postProcessAfterInstantiation?(bean: unknown, definition: BeanDefinition): unknown
  /** May return other properties than those of the definition. */
  postProcessProperties?(
    properties: BeanDefinition['properties'],
    bean: unknown,
    definition: BeanDefinition,
  ): unknown
  /** Runs before the init methods. */
  postProcessBeforeInitialization?(bean: unknown, definition: BeanDefinition): unknown
  /** Runs after the init methods. Proxies are created here. */
  postProcessAfterInitialization?(bean: unknown, definition: BeanDefinition): unknown
  /** Runs before the bean is destroyed. */
  postProcessBeforeDestruction?(bean: unknown, definition: BeanDefinition): unknown
  /**
   * Is called with the first prototype that a constructor creates. True declares that this processor has
   * nothing to do for any bean of the definition, so the factory may skip it.
   */
  ignores?(bean: unknown, definition: BeanDefinition): boolean
}

/** The token by which the container finds post-processors. */
export const BeanPostProcessor: Token<BeanPostProcessor> = new Token('BeanPostProcessor')
