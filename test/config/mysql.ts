import { onMysql } from './on-mysql.ts'
import services, { longer } from './services.ts'

/** These do not depend on the SQL server, so they run once, on MariaDB. */
const onlyOnMariadb = ['packages/race/test/services/{build,race}.test.ts']

/** `npm run test:mysql`. */
export default onMysql({
  ...services,
  test: { ...services.test, exclude: [longer, ...onlyOnMariadb] },
})
