import { labNamed } from '../../../src/areas.ts'
import { describeLessons } from './lesson-cases.ts'

describeLessons(labNamed('zab'))
describeLessons(labNamed('zk'))
