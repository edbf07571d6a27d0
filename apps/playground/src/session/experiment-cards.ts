import {
  figuresOf,
  finalReaderId,
  type Lab,
  type Run,
  type Scenario,
  settingsOf,
  shortScenario,
  writeOut,
} from '@lockstep/sim'
import {
  comparedParts,
  failureIn,
  faultReport,
  faultsOf,
  partsOf,
  Sites,
} from '@lockstep/sim/internal'
import type { DesignCard } from './design-protocol.ts'
import type { FiguresCard, FormCard } from './experiment-protocol.ts'

export function formCard(lab: Lab, scenario: Scenario): FormCard {
  const resolved = writeOut(lab, scenario)
  const sites = new Sites(scenario)
  const planned = lab.processes(resolved).filter(({ id }) => id !== finalReaderId)
  const added = resolved.faults.flatMap((fault) => (fault.do === 'add' ? [fault.node] : []))
  const kinds = new Map([
    ...planned.map(({ id, is }) => [id, is] as const),
    ...added.map((id) => [id, 'node'] as const),
  ])
  const hasDesign = partsOf(lab).length > 0 || lab.form?.failures !== undefined
  return {
    settings: settingsOf(lab, scenario),
    faults: resolved.faults.map((fault) => ({ fault, fact: faultReport(fault) })),
    participants: Array.from(kinds, ([id, is]) => {
      const site = sites.of(id)
      return { id, is, ...(site !== undefined && { site }) }
    }),
    scripted: resolved.work.script.length,
    peers: lab.form?.peers ?? [],
    ...(hasDesign && { design: designCard(lab, scenario) }),
  }
}

function designCard(lab: Lab, scenario: Scenario): DesignCard {
  const chosen = failureIn(lab, scenario)
  return {
    failures: (lab.form?.failures ?? []).map((failure) => ({
      name: failure.name,
      label: failure.label,
      applies: faultsOf(lab, scenario, failure) !== undefined,
      isChosen: failure === chosen,
    })),
    compared: comparedParts(lab),
    short: shortScenario(lab, scenario),
    code: lab.form?.code ?? [],
  }
}

export function figuresCard(lab: Lab, run: Run): FiguresCard {
  return {
    figures: figuresOf(lab, run),
    faults: (run.faults ?? []).map(({ index, fault, end, hasEffect, refusal }) => ({
      index,
      fact: faultReport(fault),
      hasEffect,
      ...(end && { endMs: end.at / 1000 }),
      ...(refusal !== undefined && { refusal }),
    })),
  }
}
