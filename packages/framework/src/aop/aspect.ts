import { Token } from '../ioc/bean-type.ts'
import type { BeanDefinition } from '../ioc/definition.ts'
import type { JoinPoint, Pointcut } from './pointcut.ts'

/** One invocation of an advised method. */
export interface MethodCall extends JoinPoint {
  readonly parameters: readonly unknown[]
}

/**
 * Code that runs before, after or around a method.
 *
 * If the method returns a promise, after-advice waits for it to settle. Advice that returns a promise makes
 * the call asynchronous, so use it only on asynchronous methods.
 */
export interface Advice {
  /** Runs first. If it fails, the method does not run. */
  before?(call: MethodCall): unknown
  /** Runs if the method has returned. */
  afterReturning?(call: MethodCall, result: unknown): unknown
  /** Runs if the method has thrown. The error is rethrown. */
  afterThrowing?(call: MethodCall, error: unknown): unknown
  /** Runs in both cases, after the two above. */
  after?(call: MethodCall): unknown
  /**
   * Wraps the method and all inner advice, and returns the result.
   *
   * `proceed` runs them, with new arguments if it is given any. It may be called any number of times.
   */
  around?(call: MethodCall, proceed: (...parameters: readonly unknown[]) => unknown): unknown
}

/** Advice and its pointcut. An aspect with a lower `order` wraps those with a higher one. */
export interface Aspect extends Advice {
  /** Without a pointcut, no method gets the advice. */
  readonly pointcut?: Pointcut
  /** Returns a mixin whose methods are added to the bean (an introduction), or nothing. */
  introduce?(target: object, definition: BeanDefinition): object | undefined
}

/** The token by which the container finds aspects. */
export const Aspect: Token<Aspect> = new Token('Aspect')
