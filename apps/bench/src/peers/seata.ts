/** AT and XA beside Seata's: the same purchase, over two databases of one MySQL. */
import { join } from 'node:path'
import {
  findProgram,
  freePorts,
  hasServer,
  startServer,
  temporaryDirectory,
  usesMysql,
} from '@lockstep/servers'
import { Coordinator, mysqlAtResource, MysqlResource } from '@lockstep/tx'
import { openFileLog } from '@lockstep/tx/node'
import { type Connection, createPool } from 'mysql2/promise'
import { connect, productOf } from '../fidelity/mysql/bank.ts'
import { until } from '../fidelity/real/deployment.ts'
import { build, Jvm } from '../fidelity/seata/jvm.ts'
import { requireOnlyLoopback } from '../fidelity/seata/namespace.ts'
import { cpuTimeOfCompilers } from '../processes.ts'
import { auditShop, createShop, hasNone, shopRows } from './shop-tables.ts'
import {
  type Counts,
  countsIn,
  type LoadedSystem,
  sideBySide,
  type SliceOptions,
  warmUp,
} from './side-by-side.ts'

type Mode = 'at' | 'xa'

interface Purchases {
  readonly name: string
  /** Buyers choose among so many. */
  readonly articles: number
  /** Whether InnoDB's log threads may spin, as they do by default once MySQL takes 80 % of a core. */
  readonly maySpin: boolean
}

/** What the systems of one mode share. */
interface Setting {
  readonly cleanup: AsyncDisposableStack
  readonly mode: Mode
  readonly admin: Connection
  readonly mysql: { readonly port: number; readonly pid: number }
  readonly directory: string
}

interface Shop extends LoadedSystem<Purchases> {
  audit(): Promise<void>
}

const buyers = 8
const poolSize = 24
/** MySQL syncs its redo log at each commit, and has no binary log. Both coordinators sync a file. */
const mysqlSettings = {
  'innodb-flush-method': 'fsync',
  'innodb-flush-log-at-trx-commit': '1',
  'innodb-buffer-pool-size': '512M',
  'disable-log-bin': '1',
  'max-connections': '400',
}
/** With the optimizing compiler, which begins early so that the warm-up ends within minutes. */
const flags = [
  '-XX:+UseSerialGC',
  '-Xms768m',
  '-Xmx768m',
  '-XX:CompileThresholdScaling=0.25',
  // A compiler thread that exits would take its CPU time with it.
  '-XX:-UseDynamicNumberOfCompilerThreads',
]

/** Rejects outside a network namespace that has only loopback. */
export async function benchSeata(options: SliceOptions): Promise<readonly object[]> {
  if (findProgram('mvn') === undefined || !hasServer('mariadb')) {
    const missing =
      'Install a JDK 25 and Maven, which downloads it. Set LOCKSTEP_MYSQL_BIN to the folder of mysqld.'
    return [{ name: 'Seata', missing }]
  }
  // Maven can download nothing inside the namespace, so it runs before the refusal.
  await build()
  requireOnlyLoopback(undefined, 'seata')
  const at = await measure('at', options)
  // On MariaDB, Seata's XA reports commits whose branches are not committed.
  if (!usesMysql)
    return [...at, { name: 'XA', missing: 'Set LOCKSTEP_MYSQL_BIN to the folder of mysqld.' }]
  return [...at, ...(await measure('xa', options))]
}

/** Each mode has its own processes, because one XA source turns AT off in the whole of Seata's client. */
async function measure(mode: Mode, options: SliceOptions): Promise<readonly object[]> {
  await using cleanup = new AsyncDisposableStack()
  const mysql = await startServer('mariadb', { settings: mysqlSettings })
  cleanup.defer(() => mysql.stop())
  cleanup.defer(() => mysql.kill())
  const directory = await temporaryDirectory('lockstep-seata-')
  cleanup.defer(() => directory.remove())
  const admin = await connect({ cleanup }, mysql.port)
  const setting = { cleanup, mode, admin, mysql, directory: directory.path }
  const shops = [await startLockstep(setting), await startSeata(setting)] as const
  const spread = {
    name: `${mode.toUpperCase()}, ${shopRows} articles`,
    articles: shopRows,
    maySpin: true,
  }
  const hot = { name: `${mode.toUpperCase()}, one article`, articles: 1, maySpin: true }
  const unspun = [spread, hot].map((work) => ({
    ...work,
    name: `${work.name}, no spinning`,
    maySpin: false,
  }))
  const isWarm: boolean[] = []
  for (const work of [spread, hot])
    for (const shop of shops) isWarm.push(await warmUp(shop, work, options))
  const works = [spread, hot, ...(usesMysql && mode === 'at' ? unspun : [])]
  const rows = await sideBySide(shops, works, options)
  for (const shop of shops) await shop.audit()
  const on = await productOf(admin)
  return rows.map((row) => ({ ...row, isWarm: isWarm.every(Boolean), on }))
}

/** `undone` are the rows that a system removes after its commits. */
function audited(
  { mode, admin }: Setting,
  { name, undone }: { readonly name: string; readonly undone: string },
  system: Omit<Shop, 'settle' | 'audit'>,
): Shop {
  let committed = 0
  return {
    ...system,
    async load(work, ms) {
      const threshold = work.maySpin ? 'default' : '100000'
      if (usesMysql) await admin.query(`set global innodb_log_spin_cpu_abs_lwm = ${threshold}`)
      const counts = await system.load(work, ms)
      committed += counts.count
      return counts
    },
    settle: () =>
      until(
        `the end of ${name}'s phase two`,
        async () => mode === 'xa' || hasNone(admin, name, undone),
      ),
    audit: () => auditShop(admin, name, committed),
  }
}

async function startSeata(setting: Setting): Promise<Shop> {
  const { cleanup, mode, admin, mysql, directory } = setting
  await createShop(admin, 'seata')
  const [port = 0] = await freePorts(1)
  const tcProperties = {
    'logging.config': 'classpath:silent-logback.xml',
    'logging.file.path': directory,
    'seata.server.service-port': port,
    'seata.store.file.dir': join(directory, 'sessions'),
    'seata.store.file.flush-disk-mode': 'sync',
  }
  const program = { flags, isTraining: false }
  const tc = new Jvm(cleanup, {
    ...program,
    main: 'Coordinator',
    properties: tcProperties,
    args: [],
  })
  const urls = ['shop', 'bank'].map(
    (part) =>
      `jdbc:mysql://127.0.0.1:${mysql.port}/seata_${part}?sslMode=DISABLED&allowPublicKeyRetrieval=true`,
  )
  const properties = { 'service.default.grouplist': `127.0.0.1:${port}` }
  const shop = new Jvm(cleanup, {
    ...program,
    main: 'Shop',
    properties,
    args: [mode, poolSize, ...urls],
  })
  for (const jvm of [tc, shop]) await jvm.restart()
  return audited(
    setting,
    { name: 'seata', undone: 'undo_log where log_status = 0' },
    {
      pids: [mysql.pid, tc.pid, shop.pid],
      compilerCpuUs: () => cpuTimeOfCompilers(tc.pid) + cpuTimeOfCompilers(shop.pid),
      load: async ({ articles }, ms) =>
        countsIn(await shop.process?.ask('load', buyers, ms, articles, shopRows)),
    },
  )
}

async function startLockstep(setting: Setting): Promise<Shop> {
  const { cleanup, mode, admin, mysql, directory } = setting
  await createShop(admin, 'lockstep')
  const resourceOf = async (part: string, tables: readonly string[]) => {
    const address = { host: '127.0.0.1', port: mysql.port, user: 'root' }
    const pool = createPool({ ...address, database: `lockstep_${part}`, connectionLimit: poolSize })
    cleanup.defer(() => pool.end())
    if (mode === 'xa') return new MysqlResource(pool)
    const resource = mysqlAtResource(pool)
    await resource.enable(tables)
    return resource
  }
  const resources = {
    shop: await resourceOf('shop', ['stock', 'orders']),
    bank: await resourceOf('bank', ['account']),
  }
  const log = await openFileLog(join(directory, 'decisions'))
  const coordinator = await Coordinator.open({ name: 'bench', resources, log })
  cleanup.defer(() => coordinator.close())
  let orders = 0
  const buy = (sku: number, buyer: number): Promise<unknown> =>
    coordinator.run(async (transaction) => {
      const shop = await transaction.on('shop')
      await shop.query('select price from stock where sku = ?', [sku])
      await shop.query('update stock set n = n - 1 where sku = ? and n >= 1', [sku])
      await shop.query('insert into orders (id, buyer) values (?, ?)', [++orders, buyer])
      const bank = await transaction.on('bank')
      await bank.query('update account set n = n - 5 where id = ? and n >= 5', [buyer])
    })
  return audited(
    setting,
    { name: 'lockstep', undone: 'lockstep_change' },
    {
      pids: [mysql.pid],
      load: ({ articles }, ms) => closedLoop(() => buy(anyOf(articles), anyOf(shopRows)), ms),
    },
  )
}

const anyOf = (count: number): number => 1 + Math.floor(Math.random() * count)

async function closedLoop(call: () => Promise<unknown>, ms: number): Promise<Counts> {
  const [counts, end] = [{ count: 0, failed: 0 }, performance.now() + ms]
  const caller = async (): Promise<void> => {
    while (performance.now() < end)
      await call().then(
        () => counts.count++,
        () => counts.failed++,
      )
  }
  await Promise.all(Array.from({ length: buyers }, caller))
  return counts
}
