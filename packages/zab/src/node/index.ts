/** The tree for programs in Node. */
export { type ConnectTreeOptions, connectTree } from './connect.ts'
