import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import * as fc from 'fast-check'
import protobuf from 'protobufjs'
import { expect, test } from 'vitest'
import { grpcMethod, type Method } from '../../src/node/etcd/service/methods.ts'
import {
  FrameSplitter,
  framed,
  JsonSplitter,
  type Splitter,
} from '../../src/node/etcd/wire/framing.ts'
import { decodeJson } from '../../src/node/etcd/wire/json.ts'
import { enums, messages } from '../../src/node/etcd/wire/table.ts'
import { anyCall, placed } from './requests.ts'

test("the table has the fields of etcd's own definitions, as the package etcd3 ships them", () => {
  const root = new protobuf.Root()
  for (const file of ['kv', 'rpc']) {
    const path = createRequire(import.meta.url).resolve(`etcd3/proto/${file}.proto`)
    protobuf.parse(readFileSync(path, 'utf8'), root, { keepCase: true })
  }
  // The package lacks the services from Lock on. Service tests compare those with a real etcd.
  const all = Object.entries(messages)
  const shipped = all.slice(
    0,
    all.findIndex(([name]) => name === 'LockRequest'),
  )
  for (const [name, fields] of shipped) {
    const theirs = root
      .lookupType(name)
      .fieldsArray.map(({ name: field, id, type, repeated, partOf }) => {
        const kind = repeated ? ['repeated'] : partOf ? ['oneof'] : []
        return [field, [id, type.split('.').at(-1), ...kind]]
      })
    expect([name, fields]).toEqual([name, Object.fromEntries(theirs)])
  }
  for (const [name, values] of Object.entries(enums)) {
    if (name === 'ServingStatus') continue
    const theirs = Object.values(root.lookupEnum(name).valuesById).map((one) => one.toUpperCase())
    expect(values.map((one) => one.replace('_', ''))).toEqual(theirs)
  }
})

function split(splitter: Splitter, body: Buffer, cuts: readonly number[]): string[] {
  const places = [0, ...cuts.map((cut) => cut % (body.length + 1)).toSorted((a, b) => a - b)]
  const found = places.flatMap((from, at) => splitter.push(body.subarray(from, places[at + 1])))
  expect(splitter.bufferedBytes).toBe(0)
  return found.map((message) => message.toString())
}

test('messages are the same however the body is cut into chunks', async () => {
  const documents = fc.array(
    fc.dictionary(fc.string(), fc.jsonValue({ maxDepth: 2 }), { maxKeys: 3 }),
    { maxLength: 4 },
  )
  await fc.assert(
    fc.property(documents, fc.array(fc.nat()), fc.constantFrom('', ' \r\n'), (given, cuts, gap) => {
      const texts = given.map((one) => JSON.stringify(one))
      const frames = Buffer.concat(texts.map((text) => framed(Buffer.from(text))))
      expect(split(new FrameSplitter(1e6), frames, cuts)).toEqual(texts)
      expect(split(new JsonSplitter(1e6), Buffer.from(texts.join(gap) + gap), cuts)).toEqual(texts)
    }),
  )
})

test('a request means the same in JSON as in protobuf', async () => {
  await fc.assert(
    fc.property(anyCall, ([name, given]) => {
      const codec = (grpcMethod(`/etcdserverpb.${name}`) as Method).request
      const json = codec.json(placed(given, 1))
      expect(codec.json(decodeJson(codec, Buffer.from(JSON.stringify(json))))).toEqual(json)
    }),
  )
})
