import { traceKinds } from '@lockstep/process'
import * as v from 'valibot'
import { pictureKinds } from './lab/pictures.ts'

/** Size limits: a guide is embedded in a link, and is displayed verbatim. */
const textMax = 2_000
const stepsMax = 60
const listMax = 16

const text = v.pipe(v.string(), v.maxLength(textMax))
const name = v.pipe(v.string(), v.minLength(1), v.maxLength(200))
const time = v.pipe(v.number(), v.finite(), v.minValue(0))
const names = v.pipe(v.array(name), v.maxLength(listMax))

const moment = v.union([
  name,
  v.strictObject({
    mark: v.exactOptional(name),
    kind: v.exactOptional(v.picklist(traceKinds)),
    name: v.exactOptional(name),
    node: v.exactOptional(name),
    peer: v.exactOptional(name),
    as: v.exactOptional(name),
  }),
])

const ask = v.union([
  v.strictObject({ choices: names, right: name }),
  v.strictObject({ task: v.union([moment, v.strictObject({ violated: name })]) }),
])

/** Validates an untrusted guide. */
export const guideSchema: v.GenericSchema = v.strictObject({
  title: text,
  summary: v.exactOptional(text),
  steps: v.pipe(
    v.array(
      v.strictObject({
        when: v.exactOptional(moment),
        look: v.exactOptional(names),
        ask: v.exactOptional(ask),
        pictures: v.exactOptional(v.pipe(v.array(v.picklist(pictureKinds)), v.maxLength(3))),
        windowMs: v.exactOptional(v.strictTuple([time, time])),
        words: v.strictObject({
          text,
          ask: v.exactOptional(text),
          answer: v.exactOptional(text),
          choices: v.exactOptional(
            v.pipe(
              v.record(name, text),
              v.check(
                (choices) => Object.keys(choices).length <= listMax,
                `at most ${listMax} choices`,
              ),
            ),
          ),
        }),
      }),
    ),
    v.minLength(1),
    v.maxLength(stepsMax),
  ),
})
