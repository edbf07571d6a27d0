import { existsSync } from 'node:fs'
import { isAvailable } from '@lockstep/servers'
import { jars } from '../../tools/recorder/debian-spring.ts'

export const hasJava = isAvailable(
  'spring',
  ['/usr/bin/javac', ...jars].every((path) => existsSync(path)),
  'CONTRIBUTING.md names the Debian packages of the listings.',
)
