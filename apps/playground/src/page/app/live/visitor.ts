const storageKey = 'lockstep.visitor'

const fresh = Array.from(crypto.getRandomValues(new Uint32Array(4)), (n) => n.toString(36)).join('')

/** A random name for this browser, by which a server knows a guest again after a reload. */
export function visitorId(): string {
  try {
    const id = localStorage.getItem(storageKey) ?? fresh
    localStorage.setItem(storageKey, id)
    return id
  } catch {
    return fresh
  }
}
