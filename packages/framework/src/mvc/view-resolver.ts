import { Token } from '../ioc/index.ts'

/** Renders a model. */
export interface View {
  readonly contentType: string
  render(model: Readonly<Record<string, unknown>>): string | Promise<string>
}

/** Finds views by their names. */
export interface ViewResolver {
  resolveViewName(viewName: string): View | undefined | Promise<View | undefined>
}

/** The token by which a dispatcher finds the resolvers. It tries them in order. */
export const ViewResolver: Token<ViewResolver> = new Token('ViewResolver')

/** The functions of a template engine that views need. An `Eta` of the package `eta` has them. */
export interface TemplateEngine {
  renderAsync(template: string, model: object): Promise<string>
}

/** Resolves view names to the HTML templates of an engine. */
export function templateViews(engine: TemplateEngine): ViewResolver {
  return {
    resolveViewName: (viewName) => ({
      contentType: 'text/html; charset=utf-8',
      render: (model) => engine.renderAsync(viewName, model),
    }),
  }
}
