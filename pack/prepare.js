// npm runs `prepare` after every install in a checkout, where a build would only cost time. It is also the
// only script that npm runs for an install from a git URL, and then it sets this variable in its temporary clone.
import { spawnSync } from 'node:child_process'

if ('_PACOTE_NO_PREPARE_' in process.env) {
  // npm passes --global on to the temporary clone, which then gets none of its build tools.
  if (process.env.npm_config_global === 'true') {
    console.error(
      'lockstep cannot be installed globally from a git URL. Install it in a project, and use npx lockstep.',
    )
    process.exit(2)
  }
  const args = [process.env.npm_execpath, 'run', 'prepack']
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1
}
