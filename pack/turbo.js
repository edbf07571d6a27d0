// Runs turbo without its telemetry. Only a variable turns that off for one project, and the shell of Windows has
// no `NAME=value command`. `turbo.json` turns off the update check.
process.env.TURBO_TELEMETRY_DISABLED = '1'
process.env.TURBO_TELEMETRY_MESSAGE_DISABLED = '1'

await import('turbo/bin/turbo')
