import long, { onlyOnMysql } from './long.ts'
import { onMysql } from './on-mysql.ts'

/** `npm run test:long-mysql`. */
export default onMysql({ ...long, test: { ...long.test, exclude: [] } }, onlyOnMysql)
