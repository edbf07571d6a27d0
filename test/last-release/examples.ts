import { cp } from 'node:fs/promises'
import { join } from 'node:path'

/**
 * Adds tests of its examples to an extracted release, and returns their path. The release itself ran those
 * examples only from its tarballs.
 */
export async function addExamples(root: string): Promise<string> {
  const tests = 'examples/services/examples.test.ts'
  // This is the application that `lockstep init` gave to users.
  await cp(join(root, 'packages/shop/src'), join(root, 'examples/shop'), { recursive: true })
  await cp(join(import.meta.dirname, 'example-cases.ts'), join(root, tests))
  return tests
}
