/** `foretell completion SHELL`: completion scripts for bash, zsh and fish, generated from the command table. */

import type { CliHost } from '../host.ts'
import { parseCliArguments } from './arguments.ts'
import { cliCommands } from './command-names.ts'
import { type CliOptionSpec, type CommandSpec, listCliOptionValues } from './command-spec.ts'
import { commandTable, completionShells } from './command-table.ts'
import { createUnknownNameUsageError } from './usage.ts'

export async function runCompletionCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const [name = ''] = parseCliArguments('completion', argv).positionals
  const shell = completionShells.find(shell => shell === name)
  if (!shell) throw createUnknownNameUsageError('shell', name, completionShells)
  const generate = { bash: generateBash, zsh: generateZsh, fish: generateFish }[shell]
  host.write(`${generate(Object.entries(commandTable))}\n`)
  return 0
}

type CommandEntries = readonly (readonly [name: string, spec: CommandSpec])[]

const quote = (text: string) => `'${text.replaceAll("'", "'\\''")}'`

function generateBash(entries: CommandEntries): string {
  const cases = entries.flatMap(([command, { options, listFirstArguments }]) => {
    const valueCases = Object.entries(options).flatMap(([name, spec]) => {
      const values = spec.type === 'string' ? listCliOptionValues(spec) : []
      return values.length > 0 ? [`      --${name}) words='${values.join(' ')}' ;;`] : []
    })
    const names = Object.keys(options).map(name => `--${name}`)
    return [
      `  ${command})`,
      ...(valueCases.length > 0 ? ['    case $previous in', ...valueCases, '    esac'] : []),
      `    [ -z "$words" ] && [[ $current == -* ]] && words='${names.join(' ')}'`,
      ...(listFirstArguments
        ? [`    [ -z "$words" ] && [ "$COMP_CWORD" -eq 2 ] && words='${listFirstArguments().join(' ')}'`]
        : []),
      '    ;;',
    ]
  })

  return `# foretell completion bash > ~/.local/share/bash-completion/completions/foretell
_foretell() {
  local current=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]} words=
  if [ "$COMP_CWORD" -eq 1 ]; then
    words='${cliCommands.join(' ')}'
  else
  case \${COMP_WORDS[1]} in
${cases.join('\n')}
  esac
  fi
  COMPREPLY=()
  # With no candidates, the shell completes paths.
  [ -n "$words" ] && COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -o default -F _foretell foretell`
}

function formatZshOption(name: string, spec: CliOptionSpec): string {
  const option = `*--${name}[${spec.description.replace(/[[\]:]/g, '\\$&')}]`
  if (spec.type === 'boolean') return option
  const values = listCliOptionValues(spec)
  return `${option}:${spec.placeholder}:${values.length > 0 ? `(${values.join(' ')})` : '_files'}`
}

function generateZsh(entries: CommandEntries): string {
  const cases = entries.map(([command, { options, listFirstArguments }]) => {
    const specs = [
      ...Object.entries(options).map(([name, spec]) => formatZshOption(name, spec)),
      ...(listFirstArguments ? [`1:argument:(${listFirstArguments().join(' ')})`] : []),
      '*:path:_files',
    ]
    return `    ${command}) _arguments \\\n${specs.map(spec => `      ${quote(spec)}`).join(' \\\n')} ;;`
  })
  return `#compdef foretell
# Save this as _foretell in a directory on $fpath.
_foretell() {
  if (( CURRENT == 2 )); then
    local -a commands=(
${entries.map(([command, { summary }]) => `      ${quote(`${command}:${summary}`)}`).join('\n')}
    )
    _describe command commands
    return
  fi
  local command=$words[2]
  shift words
  (( CURRENT-- ))
  case $command in
${cases.join('\n')}
  esac
}
if [ "$funcstack[1]" = _foretell ]; then _foretell "$@"; else compdef _foretell foretell; fi`
}

function formatFishOption(name: string, spec: CliOptionSpec): string {
  const option = `-l ${name} -d ${quote(spec.description)}`
  if (spec.type === 'boolean') return option
  const values = listCliOptionValues(spec)
  return values.length > 0 ? `${option} -x -a ${quote(values.join(' '))}` : `${option} -r`
}

function generateFish(entries: CommandEntries): string {
  const lines = entries.flatMap(([command, { summary, options, listFirstArguments }]) => {
    const afterCommand = `complete -c foretell -n '__fish_seen_subcommand_from ${command}'`
    return [
      `complete -c foretell -n __fish_use_subcommand -a ${command} -d ${quote(summary)}`,
      ...(listFirstArguments ? [`${afterCommand} -f -a ${quote(listFirstArguments().join(' '))}`] : []),
      ...Object.entries(options).map(([name, spec]) => `${afterCommand} ${formatFishOption(name, spec)}`),
    ]
  })
  return ['# foretell completion fish > ~/.config/fish/completions/foretell.fish', ...lines].join('\n')
}
