import fast from './fast.ts'

/** `npm run test:slow`. A filter on the command line would select these files in addition to the user's own. */
export default {
  ...fast,
  test: {
    ...fast.test,
    include: ['{packages,apps}/*/test/**/*.slow.test.ts', 'test/**/*.slow.test.ts'],
  },
}
