import { type FileTree, walk } from '@lockstep/patterns/behavioral/visitor'
import { isObject } from '../aop/methods.ts'
import type { BeanClass } from '../ioc/bean-type.ts'
import type { BeanDefinition } from '../ioc/definition.ts'
import { definitionOf } from './component.ts'
import { inheritedRoutesOf, routesOf } from './routes.ts'

/** The modules that a scan can find. */
export interface ModuleTree extends FileTree {
  /** Whether a file is a module to import. */
  readonly isComponent: (path: string) => boolean
  /** Imports a module, and returns its exports. */
  readonly load: (path: string) => Promise<Readonly<Record<string, unknown>>>
}

/** Collects the definitions that the modules of a folder export. The methods are named as in Spring. */
export class ComponentScanner {
  readonly #modules: ModuleTree

  constructor(modules: ModuleTree) {
    this.#modules = modules
  }

  /** A definition that several modules export counts once. */
  async doScan(folder: string): Promise<readonly BeanDefinition[]> {
    return [...new Set(await this.findCandidateComponents(folder))]
  }

  protected async findCandidateComponents(folder: string): Promise<readonly BeanDefinition[]> {
    const found: BeanDefinition[] = []
    for (const path of await this.getResources(folder)) {
      for (const exported of Object.values(await this.#modules.load(path)).flat()) {
        const isClass = typeof exported === 'function'
        const candidates = isClass ? definitionsOf(exported as BeanClass<unknown>) : [exported]
        found.push(...candidates.filter(isDefinition))
      }
    }
    return found
  }

  protected async getResources(folder: string): Promise<readonly string[]> {
    const paths: string[] = []
    await walk(this.#modules, folder, {
      preVisitDirectory: (path) => (path.endsWith('/node_modules') ? 'skip-subtree' : 'continue'),
      visitFile: (path, { type }) => {
        if (type === 'file' && this.#modules.isComponent(path)) paths.push(path)
      },
    })
    return paths
  }
}

/** A subclass of a controller serves requests only if it is a bean. */
function definitionsOf(type: BeanClass<unknown>): readonly unknown[] {
  const bean = definitionOf(type)
  return [bean, routesOf(type) ?? (bean && inheritedRoutesOf(type))]
}

function isDefinition(value: unknown): value is BeanDefinition {
  return isObject(value) && 'create' in value && 'dependencies' in value && 'origin' in value
}
