/** The manual's longer examples, run against the packed packages. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { findChromium, Playground } from '@lockstep/playground/browser'
import { freePorts, temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { campaignLineOf, textOf } from '../../deployment.ts'
import { examplesOf, published } from '../../published.ts'
import { isAsPrinted, stepsOf } from '../../tutorial.ts'
import { CounterService } from '../counter-service.ts'
import { OutsideProject, pack } from '../outside-project.ts'

const directory = await temporaryDirectory('lockstep-examples-')
const project = new OutsideProject(join(directory.path, 'all'))

beforeAll(async () => {
  await pack(directory.path)
  await project.install(published)
}, 600_000)

afterAll(() => directory.remove())

describe("the counter service in Raft's manual", () => {
  const code =
    published
      .flatMap((one) => (one.name === '@lockstep/raft' ? examplesOf(one) : []))
      .find((example) => example.startsWith('// service.ts')) ?? ''

  test('counts each request once through a rolling restart and kill -9, without optional packages', {
    timeout: 300_000,
  }, async () => {
    const bare = new OutsideProject(join(directory.path, 'bare'))
    const needed = published.filter(({ name }) => /\/(raft|host|process)$/.test(name))
    await bare.install(needed, ['--omit=optional'])
    await expect(bare.run(process.execPath, '-e', "require('@node-rs/crc32')")).rejects.toThrow(
      'Cannot find',
    )
    const file = await bare.write('service.ts', code)
    const ports = await freePorts(6)
    const peers = ports.slice(3).map((port) => `127.0.0.1:${port}`)
    const services = ports
      .slice(0, 3)
      .map((port, i) => new CounterService(file, `n${i + 1}`, port, peers))
    const load = new AbortController()
    onTestFinished(async () => {
      load.abort()
      await Promise.all(services.map((one) => one.end('SIGKILL')))
    })

    const answers: { readonly by: CounterService; readonly count: number }[] = []
    let unknown = 0
    let isStarting = false
    let leader: string | undefined
    const callers = services.map(async (by) => {
      by.start()
      while (!load.signal.aborted) {
        const answer = await by.ask('POST')
        if (answer === 'unknown') unknown++
        if (typeof answer === 'string') await sleep(100)
        else {
          answers.push({ by, count: answer.count })
          leader = answer.leader ?? leader
          // A process that starts needs the processor more than the callers do.
          if (isStarting) await sleep(50)
        }
      }
    })
    const count = async (...some: readonly CounterService[]): Promise<void> => {
      const from = answers.length
      const fewest = () =>
        Math.min(...some.map((one) => answers.slice(from).filter(({ by }) => by === one).length))
      await expect.poll(fewest, { timeout: 60_000 }).toBeGreaterThan(5)
    }
    const restart = async (id: string | undefined, signal: NodeJS.Signals): Promise<unknown> => {
      const service = services.find((one) => one.id === id)
      const end = await service?.end(signal)
      await count(...services.filter((one) => one !== service))
      service?.start()
      isStarting = true
      await count(...services)
      isStarting = false
      await count(...services)
      return end
    }

    await count(...services)
    for (const { id } of services) expect(await restart(id, 'SIGTERM')).toBe(0)
    expect(await restart(leader, 'SIGKILL')).toBe('SIGKILL')
    load.abort()
    await Promise.all(callers)

    // A lost request would repeat a count. One that counted twice would leave a gap.
    const counts = new Set(answers.map((answer) => answer.count))
    expect(counts.size).toBe(answers.length)
    const isExplained = (last: number) => last >= counts.size && last <= counts.size + unknown
    for (const one of services) {
      await expect
        .poll(() => one.ask('GET'), { timeout: 60_000 })
        .toMatchObject({ count: expect.toSatisfy(isExplained) })
    }
    expect(await Promise.all(services.map((one) => one.end('SIGTERM')))).toEqual([0, 0, 0])
  })
})

describe('the toy protocol in the README of the simulator', () => {
  const [part = ''] = /^`my-lab\.ts`$[^]*?^## /m.exec(textOf('packages/sim/README.md')) ?? []
  const steps = stepsOf(part)
  const [code = ''] = steps.flatMap((step) => (step.does === 'write' ? step.text : []))
  const commands = steps.filter((step) => step.does === 'run')
  const cwd = join(project.path, 'toy')

  /** Starts a command in the Node of the machine, and returns what it has printed once it ends or serves. */
  async function printedBy(line: string, env: object = {}): Promise<string> {
    const installed = `exec "${process.execPath}" ../node_modules/.bin/lockstep`
    const child = spawn(
      'sh',
      ['-c', `${line.replace(/npx (--no-install )?lockstep/, installed)} 2>&1`],
      {
        cwd,
        env: { PATH: process.env['PATH'], ...env },
      },
    )
    const closed = once(child, 'close')
    onTestFinished(async () => {
      child.kill('SIGKILL')
      await closed
    })
    let output = ''
    for await (const text of child.stdout.setEncoding('utf8')) {
      output += String(text)
      if (/^Lockstep is at .*\n/m.test(output)) break
    }
    return output
  }

  test('is searched as the page about explore says, and so is the installed Raft', async () => {
    await project.write('toy/package.json', '{ "type": "commonjs" }')
    await project.write('toy/my-lab.ts', code)
    const [own = ''] = /^`searched\.ts`$[^]*?^## /m.exec(textOf('docs/guides/explore.md')) ?? []
    const [file, search] = stepsOf(own)
    if (file?.does !== 'write' || search?.does !== 'run') throw new Error('the page has changed')
    await project.write('toy/searched.ts', file.text)
    const output = await printedBy(search.command)
    expect(output).toSatisfy((text: string) => isAsPrinted(text, search.printed))
    const raft = await printedBy(
      'npx lockstep explore raft --flaw vote-without-sync --search votes',
    )
    expect(raft).toContain('violated by election safety, as expected')
    expect(output + raft).not.toContain('Not seen')
  })

  test.skipIf(!findChromium())(
    'is found broken by a swarm and by a campaign, and both failures open on the page',
    { timeout: 400_000 },
    async () => {
      // This is what `npm init` writes.
      await project.write('toy/package.json', '{ "type": "commonjs" }')
      await project.write('toy/my-lab.ts', code)
      let all = ''
      for (const { command, printed, isStopped } of commands) {
        const output = await printedBy(
          isStopped ? `${command} --port 0 --results results` : command,
        )
        expect(output).toSatisfy((text: string) => isAsPrinted(text, printed))
        all += output
      }
      const [, link = '', url = ''] = /(#\S+)[^]*is at ([^?]+)/.exec(all) ?? []
      const browser = await Playground.on({ url, close: async () => {} })
      onTestFinished(() => browser.end())
      const { page, errors } = await browser.open(link)
      page.setDefaultTimeout(100_000)
      const seeViolation = async (): Promise<void> => {
        await page.locator('[data-node="n1"]').waitFor()
        await page.getByTestId('verdict').click()
        await page
          .getByText(/Not linearizable/)
          .first()
          .waitFor()
      }
      await seeViolation()

      await page.getByTestId('home').click()
      const night = { LAB: './my-lab.ts', RUNS: 3, GITHUB_RUN_NUMBER: 1 }
      expect(await printedBy(campaignLineOf('deploy/own-lab-workflow.yml'), night)).toContain(
        'first at seed 3\n',
      )
      await page.getByTestId('campaigns').getByRole('link', { name: '· shrunk' }).click()
      await seeViolation()
      expect(errors).toEqual([])
    },
  )
})
