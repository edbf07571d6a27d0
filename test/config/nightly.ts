import long from './long.ts'

/** Short rounds of the benchmarks that only measure, which hold up no release: `npm run test:nightly`. */
export default {
  ...long,
  test: { ...long.test, include: ['apps/*/test/services/nightly/*.test.ts'] },
}
