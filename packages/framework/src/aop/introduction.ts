import { proxied } from '@lockstep/patterns/structural/proxy'

/** Returns an object with the members of `bean` and of the mixins. */
export function withMixins(bean: object, mixins: readonly object[]): object {
  // A mixin's methods run on the mixin, so it may have private fields.
  const members = mixins.map((mixin) => proxied(mixin, ({ proceed }) => proceed()))
  const ownerOf = (key: PropertyKey): object =>
    key in bean ? bean : (members.find((member) => key in member) ?? bean)
  return new Proxy(bean, {
    get: (_, key) => Reflect.get(ownerOf(key), key) as unknown,
    set: (_, key, value) => Reflect.set(ownerOf(key), key, value),
    has: (_, key) => key in ownerOf(key),
  })
}
