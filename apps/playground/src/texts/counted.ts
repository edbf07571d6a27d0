import { numbersIn } from './numbers.ts'

const { count } = numbersIn('en')

/** Formats a count with an English noun: '1 seed', '1,200 seeds'. */
export function counted(n: number, noun: string): string {
  return `${count.format(n)} ${noun}${n === 1 ? '' : 's'}`
}
