import { onMysql } from './on-mysql.ts'
import services from './services.ts'

/** `npm run test:mysql`. */
export default onMysql(services)
