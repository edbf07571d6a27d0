/** Runs all tasks in order and returns their errors, because cleanup must not stop at the first failure. */
export async function attemptAll(tasks: Iterable<() => unknown>): Promise<readonly unknown[]> {
  const errors: unknown[] = []
  for (const task of tasks) {
    try {
      await task()
    } catch (error) {
      errors.push(error)
    }
  }
  return errors
}
