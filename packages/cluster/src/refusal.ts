/**
 * The exit code of a node whose process refused to continue. A restart does not help then. It is `EX_CONFIG`
 * of sysexits(3).
 */
export const exitCodeOfRefusal = 78
