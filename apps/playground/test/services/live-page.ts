import { personId } from '@lockstep/sim'
import { labNamed } from '../../src/areas.ts'
import { LiveRun, type LiveRunRequest } from '../../src/live/run.ts'
import { errorResponse } from '../../src/session/localized-message.ts'
import type { Send } from '../../src/session/run.ts'
import { Page } from '../session/page.ts'

/** The owner's page of a live run in this thread, without a server between them. It starts with `go-live`. */
export function livePage(): Page {
  return new Page({
    connect: (deliver) => {
      // As over a socket, no message arrives before `ask` has returned.
      const send: Send = (message) => {
        const copy = structuredClone(message)
        queueMicrotask(() => deliver(copy))
      }
      let run: LiveRun | undefined
      const start = async (source: ConstructorParameters<typeof LiveRun>[0]['source']) => {
        const lab = labNamed('scenario' in source ? source.scenario.lab : source.lab)
        run = new LiveRun({ lab, source, send })
        await run.begin()
      }
      return {
        receive(asked) {
          if (asked.type === 'go-live')
            start(asked).catch((error: unknown) => send(errorResponse(error, asked.request)))
          else void run?.handle(asked as LiveRunRequest, personId).then(send)
        },
        end: async () => run?.end(),
      }
    },
  })
}
