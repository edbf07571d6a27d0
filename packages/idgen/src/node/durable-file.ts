import { mkdir, open, readFile, rename } from 'node:fs/promises'
import { platform } from 'node:os'
import { dirname } from 'node:path'

/** Reads a text file. Returns `undefined` if the file does not exist. */
export async function readIfThere(path: string): Promise<string | undefined> {
  return readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined
    throw error
  })
}

/**
 * Replaces a file so that a crash leaves either the old text or the new one. The new text is
 * written beside the file, synced and renamed.
 */
export async function writeDurably(path: string, text: string): Promise<void> {
  const directory = dirname(path)
  const aside = `${path}.new`
  await mkdir(directory, { recursive: true })
  const file = await open(aside, 'w')
  try {
    await file.writeFile(text)
    await file.sync()
  } finally {
    await file.close()
  }
  await rename(aside, path)
  await syncDirectory(directory)
}

/** The rename is durable only after this. */
async function syncDirectory(path: string): Promise<void> {
  // Windows syncs only a handle that may write.
  const directory = await open(path, platform() === 'win32' ? 'r+' : 'r')
  try {
    await directory.sync()
  } finally {
    await directory.close()
  }
}
