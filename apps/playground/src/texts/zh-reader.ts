import { numbersIn } from './numbers.ts'
import type { reader } from './reader.ts'
import { courseZh } from './zh-course.ts'
import { termOf } from '../search/term.ts'

const { count } = numbersIn('zh-Hans')

/** The UI strings of the home page, the guides and the comparison, in Simplified Chinese. */
export const readerZh: typeof reader = {
  header: {
    sections: '栏目',
    learn: '学习',
    lab: '实验室',
    challenges: '挑战',
    manual: '手册',
    menu: '外观与帮助',
  },
  home: {
    open: '首页',
    search: '搜索知识点',
    searchHint: '搜索：2PC、zxid、雪花算法、循环依赖…',
    notFound: (query) => `没有内容提到“${query}”。请换一个更短的词，中英文均可。`,
    weak: '没有找到直接相关的内容，以下结果只包含部分关键词。',
    liveElsewhere:
      '这个页面无法启动进程。请在自己机器上的 Lockstep 副本中运行“npm start”，然后打开它的页面。',
    progress: (done, all) => `共 ${count.format(all)} 课，已学 ${count.format(done)} 课`,
    done: '已完成',
    minutes: (n) => `${count.format(n)} 分钟`,
  },

  course: courseZh,

  lesson: {
    story: '讲解',
    stepper: '讲解进度',
    slider: '讲解的位置',
    after: (titles) => `建议先学：${titles.map(termOf).join('、')}`,
    stepOf: (n, of) => `第 ${count.format(n)} 步，共 ${count.format(of)} 步`,
    toStep: (n) => `转到第 ${count.format(n)} 步`,
    back: '上一步',
    next: '下一步',
    onward: '下一课',
    all: '返回目录',
    missing: '这一步描述的情形在当前的运行中没有发生。',
    changed: '你修改了这次运行。这段文字描述的是原来的运行。',
    versions: 'Spring 其他版本的差异',
    differs: 'Lockstep 实现的不同之处',
    right: '正确。',
    wrong: '不正确。',
    done: '任务完成。',
    nothingYet: '运行尚未开始，请点击“播放”。',
    remember: '要点',
    elsewhere: '其他系统的做法',
    strip: '每一格都是一次完整的运行，红色表示检查未通过。',
    redAt: (values) =>
      values.length === 0 ? '所有取值都能通过检查' : `检查未通过的取值：${values.join('、')}`,
    faultHow: '在图中点击节点，即可注入故障。',
    reset: '恢复原来的运行',
    notes: '补充说明',
    challenges: '自己动手写',
    toLab: '在实验室中打开这次运行',
  },

  rules: {
    search: '搜索规则',
    none: (query) => `没有规则提到“${query}”。`,
    showAll: (all) => `显示全部 ${all} 条规则`,
    showBroken: '只显示已破坏的规则',
  },

  files: {
    unreadable: (name) => `无法读取 ${name}。请重新选择。`,
    tooLarge: (name, mib) => `${name} 太大了。页面最多能打开 ${mib} MiB 的文件。`,
    notUtf8: (name) => `${name} 不是 UTF-8 编码（可能是 GBK）。请另存为 UTF-8 后重新打开。`,
  },
}
