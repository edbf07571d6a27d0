import { warnings } from '@lockstep/testing/warnings'
import { expect, test } from 'vitest'
import {
  beanOf,
  Component,
  controllerOf,
  GetMapping,
  RestController,
} from '../../src/decorators/index.ts'
import { ApplicationContext, ApplicationListener, component } from '../../src/ioc/index.ts'
import { serve } from '../node/serve.ts'

test.for([
  [undefined, 200, [expect.stringContaining('Catalogue inherits GET /public/customers')]],
  [true, 200, []],
  [false, 404, []],
] as const)(
  'with inheritsRoutes %s, an inherited route answers %i',
  async ([inheritsRoutes, status, warned]) => {
    const heard = warnings()
    class Admin {
      customers() {
        return 'all customers'
      }
    }
    class Catalogue extends Admin {
      items() {
        return 'tea'
      }
    }
    class Outlet extends Catalogue {}
    GetMapping('/customers')(Admin.prototype, 'customers', {})
    GetMapping('/items')(Catalogue.prototype, 'items', {})
    RestController('/admin')(Admin)
    RestController('/public', { inheritsRoutes })(Catalogue)
    RestController('/outlet', { inheritsRoutes: true })(Outlet)
    const beans = [Admin, Catalogue, Outlet].flatMap((type) => [
      component(type),
      controllerOf(type),
    ])
    const { ask } = await serve([], { beans })
    for (const prefix of ['/public', '/outlet']) {
      expect(await ask(`GET ${prefix}/customers`)).toMatchObject({ status })
      expect(await ask(`GET ${prefix}/items`)).toMatchObject({ status: 200 })
    }
    expect(heard).toEqual(warned)
  },
)

test.for([
  [{}, 2, [expect.stringMatching(/Newsletter .* ApplicationListener/)]],
  [{ inheritsRoles: true }, 2, []],
  [{ provides: [ApplicationListener] }, 2, []],
  [{ inheritsRoles: false }, 1, []],
] as const)(
  "with a listener's subclass that says %j, an order sends %i mails",
  async ([options, sent, warned]) => {
    const heard = warnings()
    let mails = 0
    class OrderPlaced {
      item = 'tea'
    }
    class Mailer {
      eventType = OrderPlaced
      onApplicationEvent() {
        mails++
      }
    }
    class Newsletter extends Mailer {}
    Component([], { provides: [ApplicationListener] })(Mailer)
    Component([], options)(Newsletter)
    const context = new ApplicationContext({ beans: [beanOf(Mailer), beanOf(Newsletter)] })
    await context.refresh()
    await context.publishEvent(new OrderPlaced())
    expect([mails, heard]).toEqual([sent, warned])
  },
)
