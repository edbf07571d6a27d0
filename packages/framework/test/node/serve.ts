import { once } from 'node:events'
import { request } from 'node:http'
import { onTestFinished } from 'vitest'
import { ApplicationContext, component } from '../../src/ioc/index.ts'
import * as mvc from '../../src/mvc/index.ts'
import { WebServer, webServer } from '../../src/node/index.ts'

export class Api {
  readonly name = 'api'
}

/** Starts a context with a server, until the test ends. */
export async function serve(mappings, { beans = [], scopes, ...options } = {}) {
  const errors = []
  const server = webServer({ port: 0, onError: (error) => errors.push(error), ...options })
  const context = new ApplicationContext({
    imports: [mvc.webMvc],
    scopes,
    beans: [server, component(Api), mvc.controller(Api, mappings), ...beans],
  })
  await context.refresh()
  onTestFinished(() => context.close())
  const { port } = context.getBean(WebServer)
  const open = async (line, headers = {}, body?, agent = false) => {
    const [method, path] = line.split(' ')
    const asked = request({ host: '127.0.0.1', port, method, path, headers, agent }).end(body)
    return (await once(asked, 'response'))[0]
  }
  const ask = async (...all) => {
    const reply = await open(...all)
    const body = (await reply.setEncoding('utf8').toArray()).join('')
    return {
      status: reply.statusCode,
      reason: reply.statusMessage,
      headers: reply.headersDistinct,
      body,
    }
  }
  return { context, errors, open, ask, url: `http://127.0.0.1:${port}` }
}
