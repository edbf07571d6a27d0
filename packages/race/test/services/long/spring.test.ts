import { describeSpring, springCases } from '../spring-cases.ts'

describeSpring(springCases)
