import { readFile } from 'node:fs/promises'
import type { ChallengeCard } from '../card.ts'
import { javaAnswers } from './answers.ts'

/** The package ships `src` next to `dist`, so this path works from both. */
const libraryFolder = new URL('../../src/java/', import.meta.url)
/** The first file has the imports of all. */
const libraryFiles = ['Node.java', 'NodeSteps.java', 'NodeMistake.java', 'Json.java']

const starterComment = {
  en: 'Every start of a node makes a new Main. The class Node below has all that it can do.',
  zh: '节点每次启动都会新建一个 Main。它能做的所有事情见下面的 Node 类。',
}

/** The complete sources of `Main.java`. */
export interface JavaFiles {
  readonly starter: string
  readonly solution: string
}

/** The Java files of a challenge, if it is one of Lockstep's protocols. */
export async function javaFilesOf(
  { id, words }: ChallengeCard,
  language: 'en' | 'zh',
): Promise<JavaFiles | undefined> {
  const answers = javaAnswers.get(id)
  if (answers === undefined) return undefined
  const { title, explanation } = words[language] ?? words.en
  return {
    starter: await javaSource(answers.starter, [title, starterComment[language]]),
    solution: await javaSource(answers.solution, [explanation]),
  }
}

/** A file that `java Main.java` runs: a comment, the class `Main` with these members, and the library. */
export async function javaSource(
  members: string,
  comment: readonly string[] = [],
): Promise<string> {
  const parts = libraryFiles.map((file) => readFile(new URL(file, libraryFolder), 'utf8'))
  const library = (await Promise.all(parts)).join('\n').replaceAll('\r\n', '\n')
  const importsEnd = library.indexOf('\n\n')
  return `${library.slice(0, importsEnd)}

${comment.map((line) => `// ${line}\n`).join('')}public class Main {${members}

  public static void main(String[] args) throws IOException {
    Node.serve(Main::new);
  }
}${library.slice(importsEnd)}`
}
