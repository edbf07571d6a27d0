import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { validateWorkflow } from '@action-validator/core'
import { inDirectory } from '@lockstep/servers'
import { DCLinter } from 'dclint'
import { validate as validateDockerfile } from 'dockerfile-utils'
import { StatefulSet } from 'kubernetes-models/apps/v1/StatefulSet'
import { Job } from 'kubernetes-models/batch/v1/Job'
import { PodDisruptionBudget } from 'kubernetes-models/policy/v1/PodDisruptionBudget'
import { Pod } from 'kubernetes-models/v1/Pod'
import { Service } from 'kubernetes-models/v1/Service'
import { expect, test } from 'vitest'
import { campaignLineOf, documentsIn, textOf } from '../deployment.ts'

function refusalOf(manifest: unknown): string | undefined {
  const Model = [StatefulSet, Job, Pod, PodDisruptionBudget, Service].find(({ is }) => is(manifest))
  if (Model === undefined) return 'unknown kind'
  try {
    new Model(manifest as never).validate()
    return undefined
  } catch (error) {
    return String(error)
  }
}

/** The schemas let unknown fields pass. A field is unknown if it may hold nonsense. */
function unknownFields(manifest: unknown, part: unknown = manifest): readonly string[] {
  if (typeof part !== 'object' || part === null) return []
  return Object.entries(part).flatMap(([field, value]) => {
    Reflect.set(part, field, [[]])
    const isKnown = refusalOf(manifest) !== undefined
    Reflect.set(part, field, value)
    return isKnown ? unknownFields(manifest, value) : [field]
  })
}

const ofKubernetes = (text: string): readonly unknown[] =>
  documentsIn(text).flatMap((manifest) => refusalOf(manifest) ?? unknownFields(manifest))

const ofWorkflow = (text: string): readonly unknown[] => validateWorkflow(text).errors

const ofCompose = (text: string): Promise<readonly unknown[]> =>
  inDirectory(async (directory) => {
    const file = join(directory, 'compose.yaml')
    await writeFile(file, text)
    const results: readonly { messages: { type: string }[] }[] = await new DCLinter({
      rules: {},
      exclude: [],
    }).lintFiles([file], false)
    return results.flatMap(({ messages }) => messages.filter(({ type }) => type === 'error'))
  })

test.for([
  ['deploy/Dockerfile', validateDockerfile, 'WORKDIR'],
  ['deploy/compose.yaml', ofCompose, 'healthcheck'],
  ['deploy/kubernetes/nodes.yaml', ofKubernetes, 'readinessProbe'],
  ['deploy/kubernetes/campaign.yaml', ofKubernetes, 'containers'],
  ['deploy/kubernetes/restore.yaml', ofKubernetes, 'volumeMounts'],
  ['deploy/own-lab-workflow.yml', ofWorkflow, 'runs-on'],
  ['.github/workflows/ci.yml', ofWorkflow, 'pull_request'],
  ['.github/workflows/nightly.yml', ofWorkflow, 'schedule'],
  ['.github/workflows/pages.yml', ofWorkflow, 'workflow_dispatch'],
] as const)(
  '%s fits its schema, and a misspelt word does not',
  async ([path, mistakesIn, word]) => {
    const text = textOf(path)
    expect(await mistakesIn(text)).toEqual([])
    expect(await mistakesIn(text.replace(word, word.slice(1)))).not.toEqual([])
  },
)

test('our nightly campaign starts as the example does, which the test of the tarballs runs', () => {
  expect(campaignLineOf('.github/workflows/nightly.yml')).toBe(
    campaignLineOf('deploy/own-lab-workflow.yml'),
  )
})
