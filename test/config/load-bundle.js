// A process or thread whose first module is one of the programs in `bundle.ts` loads Lockstep from that bundle.
import { readFileSync } from 'node:fs'
import module from 'node:module'

const index = process.env.LOCKSTEP_BUNDLE

if (index !== undefined) {
  const { programs, chunks } = JSON.parse(readFileSync(index, 'utf8'))
  let isProgram = false
  const hooks = module.registerHooks?.({
    load(url, context, next) {
      isProgram ||= programs.includes(url)
      if (!isProgram) hooks.deregister()
      if (!isProgram || !(url in chunks)) return next(url, context)
      const source = `export * from ${JSON.stringify(chunks[url])}`
      return { format: 'module', source, shortCircuit: true }
    },
  })
}
