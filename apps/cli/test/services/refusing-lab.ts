import { Refusal } from '@lockstep/process'
import { defineLab, paced } from '@lockstep/sim'

/** A node that refuses to go on as soon as it gets a request. */
export default defineLab({
  name: 'refusing',
  build: () => ({
    start: () => {},
    receive: () => {
      throw new Refusal('unwanted', 'it belongs elsewhere')
    },
    timeout: () => {},
    view: () => ({}),
  }),
  client: paced(async (_, { port }) => {
    await port.call('n1', { type: 'request' }, 1000)
    return { type: 'info', why: 'nobody answers' }
  }),
  judges: [],
  live: { config: {} },
})
