import { Token } from './bean-type.ts'
import type { BeanDefinition } from './definition.ts'

/**
 * Sees every bean on its way, and may replace it.
 *
 * All methods are optional, and a method that returns `undefined` changes nothing. Methods may be
 * asynchronous, except `getEarlyBeanReference`. Processors with a smaller `order` come first.
 */
export interface BeanPostProcessor {
  /** May return a substitute. Then the bean itself is never made. */
  postProcessBeforeInstantiation?(definition: BeanDefinition): unknown
  /** Sees the new object and its definition. */
  postProcessMergedBeanDefinition?(definition: BeanDefinition, bean: unknown): unknown
  /** Returns the reference that beans in a circle get before this bean is finished. */
  getEarlyBeanReference?(bean: unknown, definition: BeanDefinition): unknown
  /** May fill properties of its own. Returns false if the container must fill none. */
  postProcessAfterInstantiation?(bean: unknown, definition: BeanDefinition): unknown
  /** May return other properties than those of the definition. */
  postProcessProperties?(
    properties: BeanDefinition['properties'],
    bean: unknown,
    definition: BeanDefinition,
  ): unknown
  /** Runs before the init methods. */
  postProcessBeforeInitialization?(bean: unknown, definition: BeanDefinition): unknown
  /** Runs after the init methods. Proxies are made here. */
  postProcessAfterInitialization?(bean: unknown, definition: BeanDefinition): unknown
  /** Runs before the bean is destroyed. */
  postProcessBeforeDestruction?(bean: unknown, definition: BeanDefinition): unknown
  /**
   * Sees the first prototype that a constructor has made. True promises that this processor has nothing to
   * do for any bean of the definition, so the factory may leave it out.
   */
  ignores?(bean: unknown, definition: BeanDefinition): boolean
}

/** By this type the container finds its post-processors. */
export const BeanPostProcessor: Token<BeanPostProcessor> = new Token('BeanPostProcessor')
