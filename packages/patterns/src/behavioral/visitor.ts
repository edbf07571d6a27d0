/**
 * Visitor: an operation on a structure is separate from the structure and from its traversal.
 *
 * ```text
 * walk ──▶ preVisitDirectory ──▶ visitFile, visitFile, … ──▶ postVisitDirectory
 *      ◀── continue, skip-subtree, skip-siblings, terminate
 * ```
 *
 * One `walk` serves any number of operations on a tree of files. The walk handles order, links, loops and
 * errors. The visitor says what to do at each node, and where the walk goes next.
 *
 * When not to use it: for a plain list of files, use an iterator. If new kinds of nodes come more often than
 * new operations, a method on each kind is easier to extend.
 *
 * Lockstep uses it in `packages/framework/src/decorators/component-scanner.ts`, which looks for beans in the
 * modules of a folder.
 */

/**
 * Where the walk goes next.
 *
 * - `skip-subtree` skips a directory and its `postVisitDirectory`. Elsewhere it means
 *   `continue`.
 * - `skip-siblings` skips the rest of the parent directory. From `preVisitDirectory` it also
 *   skips the directory itself.
 * - `terminate` ends the walk.
 */
export type Step = 'continue' | 'skip-subtree' | 'skip-siblings' | 'terminate'

/** The kind and identity of a file system entry. */
export interface Node {
  readonly type: 'file' | 'directory' | 'link' | 'other'
  /** Equal for two paths to the same entry. Device and inode make a good id. */
  readonly id: string
}

/** The port to any store of files. Paths are joined by `/`. */
export interface FileTree {
  /** Describes the entry at `path`; with `follow`, the target of a link. Rejects if nothing is there. */
  stat(path: string, follow: boolean): Promise<Node>
  /** Lists the names in a directory, in the order of the walk. */
  list(path: string): Promise<readonly string[]>
}

/** An operation on a tree. A missing method, or one that returns nothing, means `continue`. */
export interface Visitor {
  preVisitDirectory?(path: string, node: Node): VisitResult
  /** Visits a file. Unfollowed links and directories at the greatest depth also count as files. */
  visitFile?(path: string, node: Node): VisitResult
  /** Called with the error of an unreadable path or of a loop. Without this method, the walk rejects. */
  visitFailed?(path: string, error: unknown): VisitResult
  /** Runs after everything in the directory was visited. */
  postVisitDirectory?(path: string, node: Node): VisitResult
}

type VisitResult = Step | void | Promise<Step | void>

/** Options of a walk. */
export interface WalkOptions {
  /** False by default. */
  readonly followLinks?: boolean
  /**
   * How many levels below the root the walk visits. 0 visits only the root. No bound by default.
   */
  readonly depthMax?: number
}

/**
 * A link leads back to a directory that the walk is in.
 *
 * @example
 * ```ts
 * import { TreeLoop } from '@lockstep/patterns/behavioral/visitor'
 *
 * if (new TreeLoop('a/b/up', 'a').ancestor !== 'a') throw new Error('the link leads up to a')
 * ```
 */
export class TreeLoop extends Error {
  override readonly name = 'TreeLoop'
  readonly path: string
  readonly ancestor: string

  constructor(path: string, ancestor: string) {
    super(`${path} leads back to ${ancestor}`)
    this.path = path
    this.ancestor = ancestor
  }
}

interface Position {
  readonly path: string
  readonly depth: number
  /** The ids and paths of the directories above. */
  readonly ancestors: ReadonlyMap<string, string>
}

class Walk {
  readonly #tree: FileTree
  readonly #visitor: Visitor
  readonly #followLinks: boolean
  readonly #depthMax: number

  constructor(tree: FileTree, visitor: Visitor, options: WalkOptions) {
    this.#tree = tree
    this.#visitor = visitor
    this.#followLinks = options.followLinks ?? false
    this.#depthMax = options.depthMax ?? Number.POSITIVE_INFINITY
  }

  async visit(position: Position): Promise<Step> {
    const { path, depth, ancestors } = position
    let node: Node
    let names: readonly string[] | undefined
    try {
      node = await this.#tree.stat(path, this.#followLinks)
      const ancestor = ancestors.get(node.id)
      if (node.type === 'directory' && ancestor !== undefined) throw new TreeLoop(path, ancestor)
      if (node.type === 'directory' && depth < this.#depthMax) names = await this.#tree.list(path)
    } catch (error) {
      if (this.#visitor.visitFailed === undefined) throw error
      return (await this.#visitor.visitFailed(path, error)) ?? 'continue'
    }
    if (names === undefined) return (await this.#visitor.visitFile?.(path, node)) ?? 'continue'
    return this.#directory(position, node, names)
  }

  async #directory(position: Position, node: Node, names: readonly string[]): Promise<Step> {
    const { path, depth } = position
    const before = (await this.#visitor.preVisitDirectory?.(path, node)) ?? 'continue'
    if (before !== 'continue') return before
    const ancestors = new Map([...position.ancestors, [node.id, path]])
    for (const name of names) {
      const step = await this.visit({ path: `${path}/${name}`, depth: depth + 1, ancestors })
      if (step === 'terminate') return step
      if (step === 'skip-siblings') break
    }
    return (await this.#visitor.postVisitDirectory?.(path, node)) ?? 'continue'
  }
}

/**
 * Walks through the tree from `root` on, depth first.
 *
 * Rejects with the errors of the visitor. Without `visitFailed`, it also rejects at the first
 * unreadable path.
 *
 * @example
 * ```ts
 * import { type FileTree, walk } from '@lockstep/patterns/behavioral/visitor'
 *
 * const tree: FileTree = {
 *   stat: async (path) => ({ type: path.includes('.') ? 'file' : 'directory', id: path }),
 *   list: async (path) => (path === 'src' ? ['a.ts', 'old', 'b.ts'] : ['c.ts']),
 * }
 * const seen: string[] = []
 * await walk(tree, 'src', {
 *   preVisitDirectory: (path) => (path.endsWith('old') ? 'skip-subtree' : 'continue'),
 *   visitFile: (path) => void seen.push(path),
 * })
 * if (seen.join() !== 'src/a.ts,src/b.ts') throw new Error(seen.join())
 * ```
 */
export async function walk(
  tree: FileTree,
  root: string,
  visitor: Visitor,
  options: WalkOptions = {},
): Promise<void> {
  await new Walk(tree, visitor, options).visit({ path: root, depth: 0, ancestors: new Map() })
}
