import type { NodeId } from '@lockstep/process'
import type { ClientResult } from '@lockstep/raft'
import { raftLab } from '@lockstep/raft/lab'
import { describe, expect, test } from 'vitest'
import { ensureMember } from '../../src/raft/members.ts'
import { configuration, leads, nodes, scripted } from './scripted-nodes.ts'

describe('a repeated membership change', () => {
  type Code = Extract<ClientResult, { type: 'change-refused' }>['code']

  /** The leader lists the earlier attempt in both cases. */
  const refusing = (code: Code) =>
    scripted((_, { type }) =>
      type === 'Members'
        ? { ...leads, committed: code !== 'change-under-way' }
        : { type: 'change-refused', code, text: code },
    )

  function atThePrompt(code: Code) {
    const ended: NodeId[] = []
    const administration = raftLab.live!.membership!.administer({
      port: refusing(code).port,
      nodes: () => [...nodes, 'n5'].map((id) => ({ id, isRunning: true })),
      start: async () => {},
      end: async (id) => void ended.push(id),
      isEnding: () => false,
    })
    return { administration, ended }
  }

  test('succeeds once the first attempt is committed', async () => {
    const added = await ensureMember(refusing('already-a-member').store, 'n4', 'ws://n4', {})
    expect(added).toEqual({ type: 'ok', value: configuration })
    expect(await atThePrompt('already-a-member').administration.join('n3')).toContain('already')
    const { administration, ended } = atThePrompt('unknown-node')
    await administration.leave('n5')
    expect(ended).toEqual(['n5'])
  })

  test('fails while that attempt may yet be lost, and stops no node', async () => {
    const code = 'change-under-way'
    expect(await ensureMember(refusing(code).store, 'n4', 'ws://n4', {})).toMatchObject({ code })
    const { administration, ended } = atThePrompt(code)
    await expect(administration.join('n3')).rejects.toMatchObject({ code })
    await expect(administration.leave('n5')).rejects.toMatchObject({ code })
    expect(ended).toEqual([])
  })
})
