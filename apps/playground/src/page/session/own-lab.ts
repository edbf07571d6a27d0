/** Whether the server has a lab of the user's own, which no worker of the page can load. It then has no stored lessons. */
export function servesOwnLab(): boolean {
  return !('lessons' in document.documentElement.dataset)
}
