/**
 * CQL that shell commands hand to cqlsh: behind `-e`, in here-documents, from `echo` and `cat`, and in commands
 * inside of commands. Every character keeps its place; what the shell expands stays as it is written, which is
 * unknown to readers.
 */

import { cut, joined, made, type PlacedText, placeOf } from '../../source/placed-text.ts'
import { baseName } from '../../source/source-file.ts'
import { looksLikeCql } from '../../syntax/cql/recognition.ts'
import { parseShellCommands, type ShellCommand } from '../../syntax/shell/shell-commands.ts'

const deepest = 5

/** Statements about keyspaces and tables only. */
export function cqlInShell(script: PlacedText): readonly PlacedText[] {
  return textsForCqlsh(script, 0).filter(({ text }) => looksLikeCql(text))
}

/** As `cqlInShell`, of one command whose words are known: `["cqlsh", "-e", "…"]`. */
export function cqlInWords(words: readonly PlacedText[]): readonly PlacedText[] {
  return textsOf({ words }, new Map(), 0).filter(({ text }) => looksLikeCql(text))
}

function textsForCqlsh(script: PlacedText, depth: number): readonly PlacedText[] {
  if (depth > deepest || !script.text.includes('cqlsh')) return []
  const variables = new Map<string, PlacedText>()
  return parseShellCommands(script).flatMap(command => {
    for (const word of command.words) {
      const assigned = /^([A-Za-z_]\w*)=/.exec(word.text)
      if (!assigned) break
      variables.set(assigned[1]!, cut(word, assigned[0].length))
    }
    return textsOf(command, variables, depth)
  })
}

type Variables = ReadonlyMap<string, PlacedText>

function textsOf(command: ShellCommand, variables: Variables, depth: number): readonly PlacedText[] {
  const { words } = command
  const cqlsh = words.findIndex(({ text }) => /^cqlsh(?:\.py|-[\w.]+)?$/.test(baseName(text)))
  if (cqlsh >= 0) return given(command, words.slice(cqlsh + 1)).map(text => filledIn(text, variables))
  // `bash -c "…"`, `ssh host '…'`; what is only said is no command.
  if (/^(?:echo|printf|log\w*|info|die|grep|sed|cat)$/.test(words[0]?.text ?? '')) return []
  return words.filter(({ text }) => /cqlsh\s/.test(text)).flatMap(text => textsForCqlsh(text, depth + 1))
}

/** What cqlsh gets to read: its own words count before its input. */
function given(command: ShellCommand, options: readonly PlacedText[]): readonly PlacedText[] {
  for (const [index, option] of options.entries()) {
    const long = /^--execute=/.exec(option.text)?.[0].length
    if (long !== undefined) return [cut(option, long)]
    if (/^(?:-e|--execute)$/.test(option.text)) return options.slice(index + 1, index + 2)
    if (/^-e./s.test(option.text)) return [cut(option, 2)]
  }
  if (command.input) return [command.input]
  return command.pipedFrom ? outputOf(command.pipedFrom) : []
}

function outputOf(command: ShellCommand): readonly PlacedText[] {
  const [program, ...others] = command.words
  const name = program?.text
  if (name === 'cat') return command.input ? [command.input] : []
  if (name !== 'echo' && name !== 'printf') return []
  const options = others.findIndex(({ text }) => !/^-[neE]+$/.test(text))
  const words = options < 0 ? [] : others.slice(options)
  const between = (word: PlacedText) => made(' ', placeOf(word) ?? placeOf(program!)!)
  const said = joined(words.flatMap((word, index) => (index === 0 ? [word] : [between(word), word])))
  return [withLineBreaks(said)]
}

/** `\n` of `echo -e` and `printf`: between statements it is a break, and in none it is anything else. */
function withLineBreaks(text: PlacedText): PlacedText {
  const parts: PlacedText[] = []
  let from = 0
  for (const { 0: whole, index } of text.text.matchAll(/\\[nt]/g)) {
    parts.push(cut(text, from, index), made(whole === '\\n' ? '\n' : '\t', placeOf(cut(text, index, index + 2))!))
    from = index + 2
  }
  return joined([...parts, cut(text, from)])
}

/** A variable alone, which the script has set to a text. */
function filledIn(text: PlacedText, variables: Variables): PlacedText {
  const name = /^\$\{?([A-Za-z_]\w*)\}?\s*;?$/.exec(text.text.trim())?.[1]
  return (name === undefined ? undefined : variables.get(name)) ?? text
}
