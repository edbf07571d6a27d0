import { root, turbo } from '../workspaces/turbo.ts'

interface Task {
  readonly name: string
  readonly package: { readonly path: string }
}

/** The folders of the workspaces whose tests have an input that has changed since a branch left `base`. */
export function affectedSince(base: string, checkout: string = root): readonly string[] {
  const tasks = `affectedTasks(base: ${JSON.stringify(base)}, tasks: ["test"])`
  const query = `{ ${tasks} { items { name package { path } } } }`
  const { data } = JSON.parse(turbo(['query', query, '--cwd', checkout]))
  const items: readonly Task[] = data.affectedTasks.items
  // The answer also has the tasks that the affected ones depend on.
  return items
    .filter(({ name }) => name === 'test')
    .map((task) => task.package.path.replaceAll('\\', '/'))
    .toSorted()
}
