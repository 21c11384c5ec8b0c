/**
 * Downloads the corpus of real files from the public repositories in corpus-sources.tsv. Only the listed files are
 * transferred, and nothing of a repository is checked out or run.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'

export interface CorpusSource {
  /** The path in the corpus. */
  readonly file: string
  /** `OWNER/NAME`. */
  readonly repository: string
  readonly commit: string
  /** The path in the repository. */
  readonly path: string
}

export function parseCorpusSources(table: string): CorpusSource[] {
  const [, ...rows] = table.trimEnd().split(/\r?\n/)
  return rows.map(row => {
    const [file = '', repository = '', commit = '', path = ''] = row.split('\t')
    return { file, repository, commit, path }
  })
}

/**
 * Writes the files that `folder` lacks, so a second run continues an interrupted one. Returns a line for each file
 * that could not be downloaded.
 */
export function downloadCorpus(sources: readonly CorpusSource[], folder: string, server: string): string[] {
  const missing = sources.filter(({ file }) => !existsSync(join(folder, file)))
  return [...new Set(missing.map(({ repository }) => repository))].flatMap(repository =>
    downloadFromRepository(
      missing.filter(source => source.repository === repository),
      folder,
      `${server}/${repository}`,
    ),
  )
}

function downloadFromRepository(sources: readonly CorpusSource[], folder: string, url: string): string[] {
  const cwd = mkdtempSync(join(tmpdir(), 'foretell-corpus-'))
  // GitHub asks for a password if a repository has been deleted. Git translates the `fatal:` that is read below.
  const env = { ...process.env, GIT_TERMINAL_PROMPT: '0', LC_ALL: 'C' }
  const git = (...words: string[]): Buffer =>
    execFileSync('git', words, { cwd, env, stdio: 'pipe', maxBuffer: 2 ** 26 })
  const fetched = new Set<string>()
  try {
    git('init', '--bare')
    git('remote', 'add', 'origin', url)
    return sources.flatMap(({ file, commit, path }) => {
      try {
        if (!fetched.has(commit)) git('fetch', '--depth=1', '--filter=blob:none', 'origin', commit)
        fetched.add(commit)
        const content = git('cat-file', 'blob', `${commit}:${path}`)
        mkdirSync(dirname(join(folder, file)), { recursive: true })
        writeFileSync(join(folder, file), content)
        return []
      } catch (error) {
        const { stderr, message } = error as Error & { readonly stderr?: Buffer }
        return `${file} from ${url}: ${/^fatal: (.*)/m.exec(String(stderr))?.[1] ?? message}`
      }
    })
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
}

/** `npm run corpus -- download [FOLDER] [SERVER]` */
export function main([folder = '.cache/corpus', server = 'https://github.com']: readonly string[]): void {
  const sources = parseCorpusSources(readFileSync('tasks/corpus-sources.tsv', 'utf8'))
  console.log(`Downloading ${sources.length} files from ${server} to ${folder}.`)
  const failures = downloadCorpus(sources, folder, server)
  for (const failure of failures) console.error(`Cannot download ${failure}`)
  console.log(
    `${sources.length - failures.length} of ${sources.length} files are there. Set FORETELL_CORPUS=${folder} to use them.`,
  )
  if (failures.length > 0) process.exitCode = 1
}
