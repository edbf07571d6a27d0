import { AsyncLocalStorage, createHook } from 'node:async_hooks'
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** The bytes of the heap that are still in use after a full garbage collection. */
export async function retainedBytes(): Promise<number> {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  // Weak references and finalizers let go only between two turns of the event loop.
  for (let round = 0; round < 2; round++) {
    await setImmediate()
    collect()
  }
  return process.memoryUsage().heapUsed
}

interface Handle {
  readonly type: string
  readonly resource: { hasRef?(): boolean | undefined }
}

/** Runs work with a function that lists those of its timers and sockets that keep the process alive. */
export async function watchingHandles(
  work: (alive: () => readonly string[]) => Promise<void>,
): Promise<void> {
  const inside = new AsyncLocalStorage<true>()
  const handles = new Map<number, Handle>()
  const hook = createHook({
    init: (id, type, _trigger, resource) => {
      const isHandle = type !== 'Immediate' && 'hasRef' in resource
      if (isHandle && inside.getStore()) handles.set(id, { type, resource: resource as object })
    },
    destroy: (id) => void handles.delete(id),
  }).enable()
  const alive = (): readonly string[] =>
    [...handles.values()].filter(({ resource }) => resource.hasRef?.()).map(({ type }) => type)
  try {
    await inside.run(true, work, alive)
  } finally {
    hook.disable()
    inside.disable()
  }
}
