/**
 * `foretell completion SHELL`: a script by which a shell completes commands, options and their values. It is made of the
 * help pages, so that what they name is completed and nothing else is.
 */

import { calculationNames } from '../core/calculator/calculate.ts'
import { releaseLines } from '../core/catalog/releases/release-lines.ts'
import { ruleEntries } from '../core/help/rule-list.ts'
import { allProcedures } from '../core/plans/all-procedures.ts'
import { readArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { type Command, isCommand, overview, pageOf, UsageError } from './usage.ts'

interface Option {
  /** With its dashes. */
  readonly name: string
  readonly says: string
  /** Undefined for one that takes no value; empty where any text, or a path, may follow. */
  readonly values: readonly string[] | undefined
}

const shells = { bash: forBash, zsh: forZsh, fish: forFish } as const

export async function completion(words: readonly string[], host: Host): Promise<number> {
  const { positionals } = readArguments(words, {})
  const [shell = ''] = positionals
  if (positionals.length !== 1 || !Object.hasOwn(shells, shell))
    throw new UsageError('completion takes a shell: bash, zsh or fish')
  host.write(`${shells[shell as keyof typeof shells](describedCommands())}\n`)
  return 0
}

interface Row {
  /** `-q, --quiet`, `--format FORMAT`. */
  readonly written: string
  says: string
}

/** Lines of a page that begin with an option, each with those that go on with it. */
function rowsOf(page: string): readonly Row[] {
  const rows: Row[] = []
  let isOpen = false
  for (const line of page.split('\n')) {
    const [written = '', ...says] = line.trim().split('  ')
    if (line.startsWith('  -')) {
      isOpen = true
      rows.push({ written, says: says.join(' ').trim() })
    } else if (isOpen && line.startsWith(' '.repeat(20))) rows.at(-1)!.says += ` ${line.trim()}`
    else isOpen = false
  }
  return rows
}

function optionsOf(page: string): readonly Option[] {
  const found = new Map<string, Option>()
  for (const { written, says } of rowsOf(page)) {
    const words = written.split(' ')
    const names = words.filter(word => word.startsWith('--')).map(word => word.replace(',', ''))
    // `--fix --diff` is two options, `--dc, --node` two that take values.
    const takesValue = names.length > 1 ? written.includes(', ') : !words.at(-1)!.startsWith('-')
    const values = takesValue ? valuesIn(says) : undefined
    for (const name of names) if (!found.has(name)) found.set(name, { name, says: says.trim(), values })
  }
  return [...found.values()]
}

const releasesFollow = 'judge for this release: '

/** `pretty (default), json`: the words, where there are nothing but words. */
function valuesIn(says: string): readonly string[] {
  const [list = ''] = says.trim().replace(' (default)', '').replace(releasesFollow, '').split(';')
  const words = list.split(', ')
  const isWord = (word: string) => /^[a-z]+$/.test(word) || (releaseLines as readonly string[]).includes(word)
  return words.length > 1 && words.every(isWord) ? words : []
}

/** What may follow a command at once, where that is no path. */
const firstWords: { readonly [C in Command]?: () => readonly string[] } = {
  plan: () => allProcedures.map(({ name }) => name),
  calculate: () => calculationNames,
  explain: () => ruleEntries().map(({ id }) => id),
  schema: () => releaseLines,
  completion: () => Object.keys(shells),
}

interface Described {
  readonly command: string
  readonly says: string
  readonly options: readonly Option[]
  readonly words: readonly string[]
}

function describedCommands(): readonly Described[] {
  return overview.split('\n').flatMap(line => {
    const [asked = '', ...says] = line.trim().split('  ')
    const [program, command = ''] = asked.split(' ')
    if (program !== 'foretell' || !isCommand(command)) return []
    const words = firstWords[command]?.() ?? []
    return [{ command, says: says.join(' ').trim(), options: optionsOf(pageOf(command)), words }]
  })
}

const quoted = (text: string) => `'${text.replaceAll("'", "'\\''")}'`

function forBash(described: readonly Described[]): string {
  const perCommand = described.map(({ command, options, words }) => {
    const values = options.flatMap(({ name, values = [] }) =>
      values.length > 0 ? [`      ${name}) words='${values.join(' ')}' ;;`] : [],
    )
    const names = options.map(({ name }) => name).join(' ')
    return [
      `  ${command})`,
      ...(values.length > 0 ? ['    case $before in', ...values, '    esac'] : []),
      `    [ -z "$words" ] && [[ $current == -* ]] && words='${names}'`,
      ...(words.length > 0 ? [`    [ -z "$words" ] && [ "$COMP_CWORD" -eq 2 ] && words='${words.join(' ')}'`] : []),
      '    ;;',
    ].join('\n')
  })
  return `# foretell completion bash > ~/.local/share/bash-completion/completions/foretell
_foretell() {
  local current=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD-1]} words=
  if [ "$COMP_CWORD" -eq 1 ]; then
    words='${described.map(({ command }) => command).join(' ')}'
  else
  case \${COMP_WORDS[1]} in
${perCommand.join('\n')}
  esac
  fi
  COMPREPLY=()
  # Without an answer the shell completes paths.
  [ -n "$words" ] && mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}
complete -o default -F _foretell foretell`
}

function forZsh(described: readonly Described[]): string {
  const bare = (text: string) => text.replaceAll('[', ' ').replaceAll(']', ' ').replaceAll(':', ' ')
  const perCommand = described.map(({ command, options, words }) => {
    const specifications = options.map(({ name, says, values }) => {
      const value = values === undefined ? '' : `:value:${values.length > 0 ? `(${values.join(' ')})` : '_files'}`
      return `      ${quoted(`*${name}[${bare(says)}]${value}`)}`
    })
    return [
      `    ${command}) _arguments \\`,
      ...specifications.map(line => `${line} \\`),
      ...(words.length > 0 ? [`      '1:what:(${words.join(' ')})' \\`] : []),
      "      '*:path:_files' ;;",
    ].join('\n')
  })
  return `#compdef foretell
# foretell completion zsh > a folder of $fpath, as _foretell
_foretell() {
  if (( CURRENT == 2 )); then
    local -a commands=(
${described.map(({ command, says }) => `      ${quoted(`${command}:${says}`)}`).join('\n')}
    )
    _describe command commands
    return
  fi
  local command=$words[2]
  shift words
  (( CURRENT-- ))
  case $command in
${perCommand.join('\n')}
  esac
}
if [ "$funcstack[1]" = _foretell ]; then _foretell "$@"; else compdef _foretell foretell; fi`
}

function valueInFish(values: Option['values']): string {
  if (values === undefined) return ''
  return values.length > 0 ? ` -x -a ${quoted(values.join(' '))}` : ' -r'
}

function forFish(described: readonly Described[]): string {
  const lines = described.flatMap(({ command, says, options, words }) => [
    `complete -c foretell -n __fish_use_subcommand -a ${command} -d ${quoted(says)}`,
    ...(words.length > 0
      ? [`complete -c foretell -n '__fish_seen_subcommand_from ${command}' -f -a ${quoted(words.join(' '))}`]
      : []),
    ...options.map(({ name, says: meaning, values }) => {
      const value = valueInFish(values)
      return `complete -c foretell -n '__fish_seen_subcommand_from ${command}' -l ${name.slice(2)}${value} -d ${quoted(meaning)}`
    }),
  ])
  return ['# foretell completion fish > ~/.config/fish/completions/foretell.fish', ...lines].join('\n')
}
