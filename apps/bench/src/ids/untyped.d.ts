/** Minimal declarations for untyped packages. */

declare module 'flake-idgen' {
  export default class FlakeId {
    constructor(options: { readonly id: number; readonly epoch: number })
    next(): Buffer
  }
}
