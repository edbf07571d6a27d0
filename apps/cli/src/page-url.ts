/** The default port of `lockstep play`. */
export const playPort = 8080

const defaultPage = `http://127.0.0.1:${playPort}/`

/** The URL of a scenario on the page of `lockstep play`, from the fragment of its link. */
export function pageUrl(fragment: string): string {
  return `${defaultPage}#${fragment}`
}

/** The URL of a solution to a challenge on the page of `lockstep play`, from the fragment of its link. */
export function challengeUrl(id: string, fragment: string): string {
  return `${defaultPage}?challenge=${id}#${fragment}`
}

/** The URL of a listed experiment on the page of `lockstep play`. */
export function experimentUrl(id: string, page = defaultPage): string {
  return `${page}?experiment=${encodeURIComponent(id)}`
}
