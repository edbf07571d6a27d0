import { idLab } from '@lockstep/idgen/lab'
import type { Lab } from '@lockstep/sim'

/** A lab whose first checker never ends, and whose second counts the events. */
const lab: Lab = {
  ...(idLab as Lab),
  judges: [
    {
      name: 'endless',
      judge: () => {
        for (;;) performance.now()
      },
    },
    { name: 'count', judge: ({ length }) => ({ is: 'holds', text: `${length} events` }) },
  ],
}

export default lab
