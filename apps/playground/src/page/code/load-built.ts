/** Loads a JSON file that the build has written beside the page. So the page works under any path. */
export async function loadBuilt<T>(path: string): Promise<T> {
  const answer = await fetch(new URL(path, document.baseURI))
  if (!answer.ok) throw new Error(`${answer.url}: ${answer.status}`)
  return (await answer.json()) as T
}
