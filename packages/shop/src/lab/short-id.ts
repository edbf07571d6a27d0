/** The end of an id, which tells it from its neighbours. */
export function shortId(id: string): string {
  return id.length > 11 ? `…${id.slice(-10)}` : id
}
