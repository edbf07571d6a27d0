/** The default port of `lockstep play`. */
export const playPort = 8080

const usualPage = `http://127.0.0.1:${playPort}/`

/** The address of a scenario on the page of `lockstep play`, from the fragment of its link. */
export function pageUrl(fragment: string): string {
  return `${usualPage}#${fragment}`
}

/** The address of an answer to a challenge on the page of `lockstep play`, from the fragment of its link. */
export function challengeUrl(id: string, fragment: string): string {
  return `${usualPage}?challenge=${id}#${fragment}`
}

/** The address of a listed experiment on the page of `lockstep play`. */
export function experimentUrl(id: string, page = usualPage): string {
  return `${page}?experiment=${encodeURIComponent(id)}`
}
