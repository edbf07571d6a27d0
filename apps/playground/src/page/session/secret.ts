const storageKey = 'lockstep.secret'

/** The secret of a page whose browser stores nothing. */
let kept: string | undefined

/** Takes `#secret=…` out of the address, which a class may see on a screen, and keeps it for this host. */
export function takeSecret(): void {
  const given = /^#secret=([!-~]{1,200})$/.exec(location.hash)?.[1]
  if (given === undefined) return
  kept = given
  history.replaceState(null, '', location.pathname + location.search)
  try {
    localStorage.setItem(storageKey, given)
  } catch {
    // The secret then lasts until the page is reloaded.
  }
}

/** The server's secret, if this browser has been given one. */
export function serverSecret(): string | undefined {
  try {
    return localStorage.getItem(storageKey) ?? kept
  } catch {
    return kept
  }
}

/** Whether the server of this page runs live clusters. */
export function hasLiveServer(): boolean {
  return 'live' in document.documentElement.dataset
}
