import { hasServer } from '@lockstep/servers'
import { describe } from 'vitest'
import { chaosCases } from '../chaos-cases.ts'

describe.runIf(hasServer('mariadb') && hasServer('redis'))('the shop on MySQL or MariaDB', () => {
  chaosCases('rest')
})
