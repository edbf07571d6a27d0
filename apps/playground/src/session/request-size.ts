/** The size of the largest request that a server takes. */
export const requestBytesMax: number = 256 * 1024
