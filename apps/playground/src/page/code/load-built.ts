/** Loads a JSON file that the build has written beside the page. So the page works under any path. */
export async function loadBuilt<T>(path: string): Promise<T> {
  const response = await fetch(new URL(path, document.baseURI))
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`)
  return (await response.json()) as T
}
