import { Marked } from 'marked'

/** Returns the URL of a name, if the name has a page. */
export type Resolve = (name: string) => string | undefined

/** Escapes a string for HTML. */
export function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
}

/** Renders Markdown as HTML. Names in code become links, and raw HTML is escaped. */
export function html(markdown: string, resolve: Resolve): string {
  return renderer(resolve).parse(markdown, { async: false })
}

/** Like `html`, for text within a line. */
export function inlineHtml(markdown: string, resolve: Resolve): string {
  return renderer(resolve).parseInline(markdown, { async: false })
}

/** A comment matches whole, so that its words get no links. Nor do those of a code such as `no-such-key`. */
const commentOrName = /\/\*[^]*?\*\/|\/\/.*|(?<![\w.'$&-])[A-Za-z_$][\w$]*(?![\w$'-]|\??:)/g

/** Turns code into HTML, with links for the names in it. A name before a colon is a member. */
export function linkedCode(code: string, resolve: Resolve): string {
  return escaped(code).replaceAll(commentOrName, (name) => {
    const address = resolve(name)
    return address === undefined ? name : `<a href="${address}">${name}</a>`
  })
}

function renderer(resolve: Resolve): Marked {
  return new Marked({
    renderer: {
      html: ({ text }) => escaped(text),
      codespan: ({ text }) => `<code>${linkedCode(text, resolve)}</code>`,
      code: ({ text }) => `<pre><code>${escaped(text)}</code></pre>\n`,
    },
  })
}
