/** The UI strings for acting on a picture. */
export const stage = {
  verbs: {
    kill: 'Kill',
    restart: 'Restart',
    pause: 'Pause',
    resume: 'Resume',
    isolate: 'Isolate',
    rejoin: 'Rejoin',
  },
  more: 'More…',
  linkTo: (name: string) => `Link to ${name}…`,
  heal: 'Heal',
  healBetween: (names: readonly string[]) => `Heal the partition that cuts off ${names.join(', ')}`,
  hint: 'Click a node to break it. Drag a line to partition.',
  nobodySeparated: 'That line separates nobody. Draw it between two nodes.',
  addNode: 'Add a node',
}
