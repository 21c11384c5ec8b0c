/**
 * `npm run test:machine -- first-use`: runs every shell line of the README in a fresh copy of the repository, then tests the
 * installed package on newer Node.js versions.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'

const root = join(import.meta.dirname, '../..')
const home = mkdtempSync(join(tmpdir(), 'foretell-first-use-'))
const clone = join(home, 'foretell')
const prefix = join(home, 'global')
const newerNodes = [22, 24]

/** Runs a shell script and returns its output. Throws if it fails. */
function run(script, cwd, nodeFolder = dirname(process.execPath)) {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^npm_(?:package|lifecycle|config_\w*prefix)/i.test(name),
  )
  const PATH = [nodeFolder, join(prefix, 'bin'), process.env.PATH].join(delimiter)
  // npm looks for its global configuration below the prefix, so the original file is named explicitly.
  const env = {
    ...Object.fromEntries(inherited),
    PATH,
    npm_config_prefix: prefix,
    npm_config_globalconfig: globalConfig,
  }
  const { status, stdout, stderr } = spawnSync('bash', ['-c', script], { cwd, env, encoding: 'utf8', timeout: 300_000 })
  if (status !== 0) throw new Error(`${script}\nexited with ${status}:\n${stdout.slice(-2000)}${stderr.slice(-2000)}`)
  return stdout
}
const globalConfig = spawnSync('npm', ['config', 'get', 'globalconfig'], { encoding: 'utf8' }).stdout.trim()

/** Lists the commands in the `sh` blocks of a page, except `npm test`, which CI runs separately. */
const linesOf = page =>
  [...readFileSync(join(root, page), 'utf8').matchAll(/^```sh\n([\s\S]*?)\n```/gm)]
    .flatMap(([, block]) => block.split('\n'))
    .map(line => line.replace(/ +#.*/, ''))
    .filter(line => !line.endsWith('npm test'))

const framed = message => {
  const text = JSON.stringify({ jsonrpc: '2.0', ...message })
  return `Content-Length: ${text.length}\r\n\r\n${text}`
}

/** Returns the output of the installed command, library and language server. */
function answersWith(nodeFolder) {
  const sample = join(clone, 'samples/single-seed')
  const library =
    "import { analyse } from 'foretell'; console.log(JSON.stringify(analyse([{ path: 'wg0.conf', text: '[Interface]\\nMTO = 1' }]).check.findings))"
  writeFileSync(join(home, 'library.mjs'), library)
  writeFileSync(
    join(home, 'initialize'),
    framed({ id: 1, method: 'initialize', params: { processId: null, capabilities: {} } }),
  )
  const asked = [
    [`npx --yes --package ./foretell/foretell-*.tgz foretell check ${sample}`, 'seeds/too-few'],
    ['node library.mjs', 'wireguard/'],
    [
      'coproc foretell lsp --stdio; cat initialize >&${COPROC[1]}; head -c 70 <&${COPROC[0]}; kill $COPROC_PID',
      'result',
    ],
  ]
  return asked
    .map(([script, word]) => {
      const answer = run(script, home, nodeFolder)
      if (!answer.includes(word)) throw new Error(`${script} did not print ${word}: ${answer}`)
      return answer
    })
    .join('')
}

try {
  for (const path of run('git ls-files -z --cached --others --exclude-standard', root).split('\0'))
    if (path && existsSync(join(root, path))) cpSync(join(root, path), join(clone, path))
  run(
    'git init -qb main && git add . && git -c user.name=test -c user.email=test@example.org commit --no-gpg-sign -qm All',
    clone,
  )
  let folder = clone
  for (const line of linesOf('README.md')) {
    folder = run(`${line} && echo && pwd`, folder).trimEnd().split('\n').at(-1)
    console.log(`  ${line}`)
  }
  symlinkSync(join(prefix, 'lib/node_modules'), join(home, 'node_modules'))
  const expected = answersWith()
  for (const major of newerNodes) {
    run(
      `mkdir node${major} && cd node${major} && echo {} > package.json && npm install --no-audit --no-fund node@${major}`,
      home,
    )
    const nodeFolder = join(home, `node${major}/node_modules/node/bin`)
    const version = run('node --version', home, nodeFolder).trim()
    if (!version.startsWith(`v${major}.`)) throw new Error(`Node ${major} was not installed`)
    if (answersWith(nodeFolder) !== expected) throw new Error(`Node ${version} gives different output`)
    console.log(`  the package gives the same output on Node ${version} as on ${process.version}`)
  }
} finally {
  rmSync(home, { recursive: true, force: true })
}
