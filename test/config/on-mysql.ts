import { globSync, readFileSync } from 'node:fs'
import { join, matchesGlob } from 'node:path'
import type { RunnerTask } from 'vitest'
import { mergeConfig, type ViteUserConfig } from 'vitest/config'
import type { Reporter } from 'vitest/node'
import { repository } from './base.ts'

const title = /mariadb|mysql/i

/** The tasks that have the title, or contain one that has. */
function chosenOf(tasks: readonly RunnerTask[]): RunnerTask[] {
  return tasks.filter((task) => {
    if (title.test(task.name)) return true
    if (task.type !== 'suite') return false
    task.tasks = chosenOf(task.tasks)
    return task.tasks.length > 0
  })
}

/**
 * Vitest reports a test that the pattern leaves out as skipped. This removes those from the report, so that a
 * skip still means that something was not tested.
 */
function withoutOtherServers(onlyHere: readonly string[]): Reporter {
  return {
    onTestModuleCollected(module) {
      const { relativeModuleId: path } = module
      const countTests = (): number => [...module.children.allTests()].length
      const all = countTests()
      const file: { tasks: RunnerTask[] } = Reflect.get(module, 'task')
      file.tasks = chosenOf(file.tasks)
      const least = onlyHere.some((pattern) => matchesGlob(path, pattern)) ? all : 1
      if (countTests() >= least) return
      console.error(
        `${least} titles in ${path} must name MariaDB or MySQL, but ${countTests()} do.`,
      )
      process.exitCode = 1
    },
  }
}

/** Without the variable, MariaDB would pass in MySQL's name. Knip loads this file too, so only a run checks it. */
const requireMysql: Reporter = {
  onInit() {
    if (!process.env['LOCKSTEP_MYSQL_BIN'])
      throw new Error('LOCKSTEP_MYSQL_BIN must name the folder of mysqld. See CONTRIBUTING.md.')
  },
}

/** The tests of a configuration that use MariaDB, with MySQL in its place. The files `onlyHere` may leave out no test. */
export function onMysql(config: ViteUserConfig, onlyHere: readonly string[] = []): ViteUserConfig {
  const include = globSync(config.test?.include ?? [], { cwd: repository }).filter((file) =>
    readFileSync(join(repository, file), 'utf8').includes("'mariadb"),
  )
  return mergeConfig(
    { ...config, test: { ...config.test, include } },
    { test: { testNamePattern: title, reporters: [requireMysql, withoutOtherServers(onlyHere)] } },
  )
}
