/** The fields in the text of a row, with their quotes. A quote within quotes is doubled. */
export function fieldsOf(image: string): readonly string[] {
  const fields: string[] = []
  let [start, isQuoted] = [1, false]
  for (const { 0: mark, index } of image.matchAll(/[",]/g)) {
    if (mark === '"') isQuoted = !isQuoted
    else if (!isQuoted) {
      fields.push(image.slice(start, index))
      start = index + 1
    }
  }
  return [...fields, image.slice(start, -1)]
}
