// In a checkout the command runs from TypeScript source, which needs a Node that strips types. Under
// an older Node it hands over to the one that this project installs.
import { spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { node } from './source-node.js'

const main = fileURLToPath(new URL('../src/main.ts', import.meta.url))
const args = ['--conditions=@lockstep/source', main, ...process.argv.slice(2)]
// Keeps what was compiled for the next time, which halves the time that the command takes to start.
const cache = fileURLToPath(new URL('../node_modules/.cache/compile', import.meta.url))
const env = { NODE_COMPILE_CACHE: cache, ...process.env }
// Windows has the function, but it throws there.
if (process.execve !== undefined && process.platform !== 'win32') {
  process.execve(node, [node, ...args], env)
}
const child = spawn(node, args, { stdio: 'inherit', env })
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal))
child.on('exit', (code, signal) => {
  process.exitCode = signal === null ? (code ?? 1) : 1
})
