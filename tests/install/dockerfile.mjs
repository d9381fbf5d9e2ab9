// Stands in for a container engine.
import { cp, mkdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import { run } from '../relay/support.mjs'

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
    if (step === 'RUN' && !text.startsWith('apt-get'))
      await run('sh', ['-c', text.replace('--owner node ', '')], { cwd, env })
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
