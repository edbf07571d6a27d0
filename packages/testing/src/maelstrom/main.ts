/** A test node as a program: `main.ts WORKLOAD [wrong]`. */
import { createInterface } from 'node:readline'
import { nodes } from './nodes.ts'
import { Peer } from './peer.ts'

const [workload, variant] = process.argv.slice(2)
const peer = new Peer((line) => process.stdout.write(`${line}\n`))
nodes[workload as keyof typeof nodes](peer, variant === 'wrong')
process.stderr.write(`started as ${process.pid}\n`)
setInterval(() => peer.onTick(), 100).unref()
createInterface({ input: process.stdin }).on('line', (line) => void peer.receive(line))
