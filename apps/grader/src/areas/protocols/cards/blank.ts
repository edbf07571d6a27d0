import type { ChallengeCard } from '../../../card.ts'

const tickets = `
import {
  type AsyncNode,
  answersAfterHeal,
  asyncProcess,
  asyncViews,
  calling,
  defineLab,
  drawnOperations,
  uniqueAnswers,
} from '@lockstep/sim'

function node(self: AsyncNode) {
  const issued = self.durable('issued', 0)
  self.on('Take', async () => {
    const number = issued.value + 1
    issued.set(number)
    await self.sync()
    return \`\${self.id}-\${number}\`
  })
}

export default defineLab({
  name: 'my-protocol',
  build: (context, nodes) => asyncProcess(context, nodes, node),
  ...drawnOperations(({ node }) => ({ type: 'Take', node })),
  client: calling(),
  judges: [uniqueAnswers],
  demands: [answersAfterHeal],
  views: asyncViews,
  scenario: { work: { clients: 3, operations: 20, thinkMs: 200, timeoutMs: 4000 } },
})`

export const blank: ChallengeCard = {
  id: 'blank',
  area: 'protocols',
  pictures: ['lanes', 'boxes'],
  goals: [
    { id: 'holds', is: 'safety' },
    { id: 'answers', is: 'progress' },
  ],
  starter: tickets,
  solution: tickets,
  words: {
    en: {
      title: 'Your own protocol',
      summary: 'Write any protocol with its clients and checkers, and save it as a lab.',
      task: [
        'This code is a whole lab: nodes, clients and checkers. Replace the ticket machines with any protocol.',
        'You can import from `@lockstep/sim`, `@lockstep/check` and `@lockstep/process`. The saved file runs with `lockstep swarm FILE` and `lockstep play --lab FILE`.',
      ],
      goals: {
        holds: 'Your checkers and invariants hold',
        answers: 'Clients get answers once the faults end',
      },
      comment: ['A lab: ticket machines that never issue a ticket twice.'],
      hints: [
        'Remove the line with `sync`, and see the checker fail.',
        'The kit’s checkers are `uniqueAnswers`, `countedOnce`, `agreement`, `deliveryIntegrity`, `eventualDelivery`, `causalOrder`, `counterBounds` and `counterConvergence`. `judgeLinearizable` is in `@lockstep/check`.',
      ],
      explanation:
        'There is no single solution. A checker that has never failed proves little, so break your protocol on purpose at least once.',
    },
    zh: {
      title: '你自己的协议',
      summary: '写出任意协议及其客户端和检查器，并保存为实验文件。',
      task: [
        '这段代码是一个完整的实验：节点、客户端和检查器。你可以把取号机换成任何协议。',
        '可以从 `@lockstep/sim`、`@lockstep/check` 和 `@lockstep/process` 导入。保存下来的文件可以用 `lockstep swarm FILE` 和 `lockstep play --lab FILE` 运行。',
      ],
      goals: { holds: '你的检查器和不变式都成立', answers: '故障结束后客户端能得到响应' },
      comment: ['一个实验：绝不发出重复号码的取号机。'],
      hints: [
        '删掉含 `sync` 的那一行，看看检查器怎样报错。',
        '现成的检查器有 `uniqueAnswers`、`countedOnce`、`agreement`、`deliveryIntegrity`、`eventualDelivery`、`causalOrder`、`counterBounds` 和 `counterConvergence`。`judgeLinearizable` 在 `@lockstep/check` 中。',
      ],
      explanation:
        '这里没有标准答案。从未报过错的检查器说明不了什么，所以请至少故意破坏一次你的协议。',
    },
  },
}
