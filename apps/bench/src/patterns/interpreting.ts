import { Expression } from '@lockstep/patterns/behavioral/interpreter/expression'
import jexl from 'jexl'
import type { Contest } from './contest.ts'
import type { Contender } from '../rounds.ts'

const root = {
  nodes: { n1: { role: 'leader', term: 4 }, n2: { role: 'follower', term: 3 } },
  log: [{ term: 1 }, { term: 3 }, { term: 4 }],
}
const condition = "nodes.n1.role == 'leader' && nodes.n1.term > 3 && log[2].term + 1 == 5"

interface CompiledExpression {
  readonly evaluate: () => unknown
}

function evaluating(name: string, { evaluate }: CompiledExpression): Contender {
  return {
    name,
    run: (times) => {
      let value: unknown
      for (let time = 0; time < times; time += 1) value = evaluate()
      return value
    },
  }
}

function parsing(name: string, compile: (text: string) => CompiledExpression): Contender {
  return {
    name,
    run: (times) => {
      let compiled = compile(condition)
      for (let time = 1; time < times; time += 1) compiled = compile(condition)
      return compiled.evaluate()
    },
  }
}

const ours = (text: string): CompiledExpression => {
  const expression = new Expression(text)
  return { evaluate: () => expression.evaluate(root) }
}
const theirs = (text: string): CompiledExpression => {
  const expression = jexl.compile(text)
  return { evaluate: () => expression.evalSync(root) }
}

export const interpretingContests: readonly Contest[] = [
  {
    component: 'Expression',
    work: 'evaluate a parsed condition',
    ours: evaluating('Expression', ours(condition)),
    peers: [evaluating('jexl', theirs(condition))],
  },
  {
    component: 'Expression',
    work: 'parse a condition',
    ours: parsing('Expression', ours),
    peers: [parsing('jexl', theirs)],
  },
]
