// Stands in for a container engine.
import { chmod, cp, mkdir, readFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { freePort } from '../node/support.mjs'
import { run, start } from '../relay/support.mjs'

/** Only root can change its user, and only Linux has `setpriv`. */
export const canChangeUser = process.platform === 'linux' && process.getuid() === 0

/**
 * Runs the COPY and RUN steps of a project's Dockerfile. Each stage is an empty folder beside the
 * project, which stands for /app. Returns those folders, and what the image would run.
 */
export const replayDockerfile = async (context, env) => {
  const dockerfile = await readFile(path.join(context, 'Dockerfile'), 'utf8')
  const steps = dockerfile.split('\n').filter((line) => /^\w/.test(line))
  const [stages, variables] = [[], {}]
  let command
  for (const [, step, text] of steps.map((line) => /^(\w+) (.*)/.exec(line))) {
    const cwd = stages.at(-1)
    if (step === 'FROM') await mkdir(stages[stages.push(`${context}-${stages.length}`) - 1])
    if (step === 'RUN' && !text.startsWith('apt-get')) await run('sh', ['-c', text], { cwd, env })
    if (step === 'ENV')
      Object.assign(variables, Object.fromEntries(text.split(' ').map((it) => it.split('='))))
    if (step === 'CMD') command = JSON.parse(text)
    if (step !== 'COPY') continue
    const [to, from, flag] = text.split(' ').reverse()
    const source = flag
      ? from.replace('/app', stages[0])
      : path.join(context, from.replace('*', ''))
    const target = path.join(cwd, to.endsWith('/') ? path.basename(source) : to)
    await cp(source, target, { recursive: true, verbatimSymlinks: true })
  }
  return { steps, stages, variables, command }
}

/**
 * Runs an image's command on 127.0.0.1, with a new volume that belongs to root. Debian's user
 * `daemon` stands for `node`.
 */
export const startImage = async (t, { stages, variables, command }, env) => {
  const cwd = stages.at(-1)
  await mkdir(path.join(cwd, 'conflux-data'), { mode: 0o755 })
  // Temporary folders are private, and that user must reach the app.
  for (let at = path.dirname(cwd); at.startsWith(os.tmpdir() + path.sep); at = path.dirname(at))
    await chmod(at, 0o711)
  const [program, ...args] = command.map((it) =>
    canChangeUser
      ? it.replace(/(?<=(-R|--reuid|--regid) )node/g, 'daemon')
      : it.replace(/chown .*--init-groups/, 'exec'),
  )
  const address = { HOST: '127.0.0.1', PORT: await freePort() }
  return start(t, program, args, { cwd, env: { ...env, ...variables, ...address } })
}
