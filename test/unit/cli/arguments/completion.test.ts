/** Tests the shell completion scripts in real shells. Bash is required; zsh and fish are used if they are installed. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { requirePosixTools } from '../../../support/platform.ts'
import { runCommand } from '../run-command.ts'

beforeEach(requirePosixTools)

const getScript = async (shell: string) => (await runCommand(['completion', shell], [])).output

async function completeInBash(line: string): Promise<readonly string[]> {
  const words = line.split(' ')
  const setup = `COMP_WORDS=(${words.map(word => `'${word}'`).join(' ')}); COMP_CWORD=${words.length - 1}`
  const program = `${await getScript('bash')}\n${setup}; _foretell; printf '%s\\n' "\${COMPREPLY[@]}"`
  const { stdout, stderr } = spawnSync('bash', ['--noprofile', '--norc', '-c', program], { encoding: 'utf8' })
  expect(stderr).toBe('')
  return stdout.trim().split('\n')
}

test.each([
  ['foretell sim', ['simulate']],
  ['foretell check --fail-on ', ['error', 'warning', 'info', 'hint', 'never']],
  ['foretell check --format js', ['json']],
  ['foretell check --update', ['--update-baseline']],
  ['foretell schema ', ['3.11', '4.0', '4.1', '5.0', '6.0']],
  ['foretell explain seeds/too', ['seeds/too-few', 'seeds/too-many']],
  ['foretell plan add-n', ['add-node']],
  ['foretell init --', ['--write', '--cassandra']],
  ['foretell calculate --format ', ['pretty', 'json']],
  ['foretell simulate --operation l', ['lwt']],
  // Paths are left to the shell's own completion.
  ['foretell check ', ['']],
  ['foretell check --config ', ['']],
])('bash completes "%s"', async (line, expected) => {
  expect(await completeInBash(line)).toEqual(expected)
})

test.each(['zsh', 'fish'])('the %s script has valid syntax, if that shell is installed', async shell => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-completion-'))
  writeFileSync(join(folder, 'script'), await getScript(shell))
  const { error, status, stderr } = spawnSync(shell, ['-n', join(folder, 'script')], { encoding: 'utf8' })
  rmSync(folder, { recursive: true })
  if (!error) expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  expect(await getScript(shell)).toMatch(/simulate[\s\S]*scan/)
})

test('rejects an unsupported shell', async () => {
  expect(await runCommand(['completion', 'powershell'], [])).toMatchObject({
    status: 2,
    errorOutput: expect.stringContaining('bash, zsh, fish'),
  })
})
