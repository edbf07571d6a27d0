/** Reads where the members of a type come from. */
import type { ESTree } from 'vite'

interface Selectable {
  readonly name: string
  readonly isOptional: boolean
}

/** A type that gives its members to another, perhaps through `Pick`, `Omit` or `Partial`. */
export interface Parent {
  readonly name: string
  select<Member extends Selectable>(this: void, members: readonly Member[]): readonly Member[]
}

/** The members declared inline in an object type or an intersection. */
export function writtenMembersOf(type: ESTree.TSType | undefined): readonly ESTree.TSSignature[] {
  if (type?.type === 'TSIntersectionType') return type.types.flatMap(writtenMembersOf)
  return type?.type === 'TSTypeLiteral' ? type.members : []
}

/** The parents in a superclass, in the `extends` of an interface, or in a type. */
export function parentsIn(node: ESTree.Node | null | undefined): readonly Parent[] {
  if (node?.type === 'Identifier') return [{ name: node.name, select: (members) => members }]
  if (node?.type === 'TSIntersectionType') return node.types.flatMap(parentsIn)
  if (node?.type !== 'TSTypeReference' && node?.type !== 'TSInterfaceHeritage') return []
  const named = node.type === 'TSTypeReference' ? node.typeName : node.expression
  const [inner, keys] = node.typeArguments?.params ?? []
  const select = named.type === 'Identifier' ? selectionOf(named.name, keysIn(keys)) : undefined
  if (select === undefined) return parentsIn(named)
  return parentsIn(inner).map((parent) => ({
    name: parent.name,
    select: (members) => select(parent.select(members)),
  }))
}

function selectionOf(utility: string, keys: readonly unknown[]): Parent['select'] | undefined {
  if (utility === 'Readonly') return (members) => members
  if (utility === 'Pick' || utility === 'Omit')
    return (members) => members.filter(({ name }) => keys.includes(name) === (utility === 'Pick'))
  if (utility === 'Partial' || utility === 'Required')
    return (members) => members.map((one) => ({ ...one, isOptional: utility === 'Partial' }))
  return undefined
}

function keysIn(type: ESTree.TSType | undefined): readonly unknown[] {
  if (type?.type === 'TSUnionType') return type.types.flatMap(keysIn)
  return type?.type === 'TSLiteralType' && 'value' in type.literal ? [type.literal.value] : []
}
