/** Loaded by `--import`: the generators of the site and of the lessons' code then see paths as Windows has them, with `\`. */
import { registerHooks } from 'node:module'

/** The source of a function that makes a call of `fs` or `url` take paths with `\`. */
const taking = `(call) => (path, ...rest) =>
  call(typeof path === 'string' ? path.replaceAll('\\\\', '/') : path, ...rest)`

const vite = JSON.stringify(import.meta.resolve('vite'))

const shims: Readonly<Record<string, string>> = {
  'node:path': `
    import path from 'node:path'
    export const { posix } = path
    export const { sep, join, resolve, relative, dirname } = path.win32`,
  'node:fs/promises': `
    import fs from 'node:fs/promises'
    export const rm = (${taking})(fs.rm)`,
  'node:url': `
    import url from 'node:url'
    export const pathToFileURL = (${taking})(url.pathToFileURL)`,
  'node:fs': `
    import fs from 'node:fs'
    export const [readFileSync, readdirSync, writeFileSync, mkdirSync] =
      [fs.readFileSync, fs.readdirSync, fs.writeFileSync, fs.mkdirSync].map(${taking})
    export const globSync = (glob, { cwd }) =>
      fs.globSync(glob, { cwd: cwd.replaceAll('\\\\', '/') }).map((path) => path.replaceAll('/', '\\\\'))`,
  vite: `
    import * as vite from ${vite}
    export * from ${vite}
    export const build = ({ build: { lib, ...build }, ...config }) =>
      vite.build({ ...config, build: { ...build, lib: { ...lib, entry: lib.entry.replaceAll('\\\\', '/') } } })`,
}

const generators = /\/apps\/(site\/src|playground\/tools\/explanations)\//

registerHooks({
  resolve(specifier, context, next) {
    const shim = generators.test(context.parentURL ?? '') ? shims[specifier] : undefined
    if (shim === undefined) return next(specifier, context)
    return { url: `data:text/javascript,${encodeURIComponent(shim)}`, shortCircuit: true }
  },
})
