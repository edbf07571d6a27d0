import { createReadStream } from 'node:fs'
import { realpath, stat } from 'node:fs/promises'
import { join, sep } from 'node:path'
import { lookup } from 'mrmime'
import { type BeanDefinition, beanMethod } from '../ioc/index.ts'
import {
  exchange,
  getMapping,
  HandlerMapping,
  ResponseEntity,
  ResponseStatusError,
} from '../mvc/index.ts'
import { segmentsOf } from '../mvc/path-pattern.ts'
import { RequestMappingHandlerMapping } from '../mvc/request-mapping.ts'

/**
 * Serves the files of a folder below a path: `staticFiles('/static', folder)`.
 *
 * Controllers are tried first, and interceptors see these requests too. A path that ends with a slash means
 * its `index.html`. Names that begin with a dot, and links out of the folder, have status 404. A client that
 * has the file already gets status 304.
 */
export function staticFiles(path: string, folder: string | URL): BeanDefinition {
  const prefix = path.replace(/\/$/, '')
  const name = `static files at ${path}`
  const mapping = getMapping(`${prefix}/**`, [exchange], (root: string, { request }) =>
    fileIn(
      root,
      segmentsOf(request.path).slice(prefix.split('/').length),
      request.headers['if-none-match'],
    ),
  )
  const create = async (): Promise<HandlerMapping> => {
    const root = await realpath(folder)
    const bean = { getBean: () => root, getBeanAsync: async () => root }
    return new RequestMappingHandlerMapping([{ name, bean, mappings: [mapping] }])
  }
  // The longer path is tried first, so `/` does not shadow `/pictures`.
  return beanMethod(HandlerMapping, [], create, {
    name,
    order: Number.MAX_SAFE_INTEGER - prefix.length,
  })
}

async function fileIn(
  root: string,
  names: readonly string[],
  knownTags = '',
): Promise<ResponseEntity> {
  // An empty segment would give a file a second path, which an interceptor does not guard.
  if (names.some((name) => /^\.|[/\\]/.test(name)) || names.slice(0, -1).includes('')) notFound()
  const requested = join(root, ...names, names.at(-1) === '' ? 'index.html' : '')
  const file = await realpath(requested).catch(notFound)
  const found = await stat(file).catch(notFound)
  if (!file.startsWith(join(root, sep)) || !found.isFile()) notFound()
  const headers = { etag: `W/"${found.size}-${found.mtimeMs}"`, 'cache-control': 'no-cache' }
  if (knownTags === '*' || knownTags.includes(headers.etag))
    return new ResponseEntity(304, undefined, headers)
  const type = lookup(requested) ?? 'application/octet-stream'
  return new ResponseEntity(200, bytesOf(file, found.size), {
    ...headers,
    'content-length': String(found.size),
    'content-type': type.startsWith('text/') ? `${type}; charset=utf-8` : type,
    'x-content-type-options': 'nosniff',
  })
}

/** Opens the file only when somebody reads the body. The body of a response to `HEAD` is never read. */
async function* bytesOf(file: string, size: number): AsyncGenerator<Uint8Array> {
  if (size > 0) yield* createReadStream(file, { end: size - 1 })
}

function notFound(cause?: unknown): never {
  throw new ResponseStatusError(404, 'there is nothing at this path', { cause })
}
