/** The UI strings for changes to a cluster. */
export const cluster = {
  members: {
    add: (id: string) => `Add ${id}`,
    adding: (id: string) => `Adding ${id}…`,
    removing: (id: string) => `Removing ${id}…`,
    addHint: (id: string) => `Start ${id}, and add it to the cluster.`,
    full: 'No more nodes',
    fullHint: 'A live cluster on this page cannot have more nodes. Remove one first.',
    admit: (id: string) => `Finish adding ${id}`,
    remove: (id: string) => `Remove ${id}`,
    wait: ({ do: what, node }: { readonly do: 'add' | 'remove'; readonly node: string }) =>
      `One change at a time: ${what === 'add' ? 'adding' : 'removing'} ${node} is in progress.`,
  },
  holding: {
    hold: (from: string, to: string) => `Hold messages ${from} → ${to}`,
    release: (from: string, to: string) => `Release messages ${from} → ${to}`,
    waiting: (n: number) => `${n} held`,
    span: (links: readonly string[]) =>
      links.length <= 2 ? `held ${links.join(', ')}` : `held ${links.length} links`,
  },
}
