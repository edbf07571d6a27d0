import { course } from './course.ts'
import { numbersIn } from './numbers.ts'
import { termOf } from '../search/term.ts'

const { count } = numbersIn('en')

/** The UI strings of the home page, the guides and the comparison. */
export const reader = {
  header: {
    sections: 'Sections',
    learn: 'Learn',
    lab: 'Lab',
    challenges: 'Challenges',
    manual: 'Manual',
    menu: 'Theme and help',
  },
  home: {
    open: 'First page',
    search: 'Search for a topic',
    searchHint: 'Search: 2PC, zxid, Redlock, AOP…',
    notFound: (query: string) =>
      `Nothing mentions “${query}”. Try a shorter term, in English or Chinese.`,
    weak: 'No close match. These have only some of your words.',
    liveElsewhere:
      'This page cannot start processes. Run “npm start” in a copy of Lockstep on your own machine, and open its page.',
    progress: (done: number, all: number) =>
      `${count.format(done)} of ${count.format(all)} lessons finished`,
    done: 'Finished',
    minutes: (n: number) => `${count.format(n)} min`,
  },

  course,

  lesson: {
    story: 'Guide',
    stepper: 'Steps',
    slider: 'Position in the lesson',
    after: (titles: readonly string[]) => `Builds on: ${titles.map(termOf).join(', ')}`,
    stepOf: (n: number, of: number) => `Step ${count.format(n)} of ${count.format(of)}`,
    toStep: (n: number) => `Go to step ${count.format(n)}`,
    back: 'Back',
    next: 'Next',
    onward: 'Next lesson',
    all: 'All lessons',
    missing:
      'This moment does not come in the run as it is now. Go on, or return to the original run.',
    changed: 'You have changed the run. This text describes the original one.',
    versions: 'In other versions of Spring',
    differs: 'How Lockstep’s library differs',
    right: 'Right.',
    wrong: 'Not quite.',
    done: 'Done.',
    nothingYet: 'Nothing has happened yet. Press Play.',
    remember: 'To remember',
    elsewhere: 'In other systems',
    strip: 'Each cell is a whole run. Red: a check fails.',
    redAt: (values: readonly string[]) =>
      values.length === 0 ? 'No value makes a check fail' : `A check fails at ${values.join(', ')}`,
    faultHow: 'Click a node in the picture.',
    reset: 'Restore the original run',
    notes: 'Further notes',
    challenges: 'Write it yourself',
    toLab: 'Open this run in the Lab',
  },

  rules: {
    search: 'Search the rules',
    none: (query: string) => `No rule mentions “${query}”.`,
    showAll: (all: number) => `Show all rules (${all})`,
    showBroken: 'Show only broken rules',
  },

  files: {
    unreadable: (name: string) => `${name} could not be read. Choose it again.`,
    tooLarge: (name: string, mib: number) =>
      `${name} is too large. The page opens up to ${mib} MiB.`,
    notUtf8: (name: string) => `${name} is not valid UTF-8. Save it as UTF-8, and open it again.`,
  },
}
