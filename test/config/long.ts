// `npm run test:long`. The variable is set here, because the shell of Windows has no `NAME=value command`.
process.env['LOCKSTEP_LONG'] = '1'

export default (await import('./fast.ts')).default
