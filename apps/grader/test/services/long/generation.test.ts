import { generationCases } from '../generation-cases.ts'

generationCases('rest')
