const tasks = new Set<() => void>()

// All tasks share a listener, because Node warns of more than ten. The newest task is first, so a server
// ends before its directory is removed.
process.once('exit', () => {
  for (const task of [...tasks].toReversed()) task()
})

/** Runs a task when this process exits. Returns the function that cancels the task. */
export function atExit(task: () => void): () => void {
  tasks.add(task)
  return () => void tasks.delete(task)
}
