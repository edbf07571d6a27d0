import { messageOf } from '@lockstep/process/async'
import { type RemoteService, remoteService } from '@lockstep/tx/services'
import { UsageError } from '../terminal/usage.ts'

/**
 * Parses `name=url`, or `resource=name:url` if the application calls the service by another name. The URL
 * receives the phase-two requests. The secret comes from the environment, because everybody can see a command
 * line.
 */
export function serviceOf(text: string): readonly [string, RemoteService] {
  const [, resource, name = resource, url, orderPath] =
    /^([\w.-]+)=(?:([\w-]+):)?(https?:\/\/[^/]+)(\/.+)?\/?$/.exec(text) ?? []
  if (resource === undefined || name === undefined || url === undefined)
    throw new UsageError('A --service is written NAME=https://HOST/lockstep.')
  const variable = `LOCKSTEP_SECRET_${name.toUpperCase().replaceAll('-', '_')}`
  const secret = process.env[variable]
  if (secret === undefined) throw new UsageError(`Set ${variable} to a secret of '${name}'.`)
  try {
    return [resource, remoteService({ name, url, secret, ...(orderPath && { orderPath }) })]
  } catch (error) {
    throw new UsageError(`The service '${name}' cannot be used: ${messageOf(error)}.`)
  }
}
