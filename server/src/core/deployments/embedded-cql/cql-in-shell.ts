/**
 * Extracts the CQL that shell commands pass to cqlsh: after `-e`, in here-documents, piped from `echo`, `printf` or
 * `cat`, and in nested commands. Every character keeps its origin. Shell expansions other than constants are left as
 * written, which parsers treat as unknown.
 */

import { inputLimits, LimitExceededError } from '../../source/limits.ts'
import {
  concatMappedText,
  createComputedMappedText,
  emptyMappedText,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import { baseName } from '../../source/source-file.ts'
import { looksLikeCql } from '../../syntax/cql/detection.ts'
import { parseShellCommands, type ShellCommand } from '../../syntax/shell/shell-commands.ts'
import { expandShellConstants, type ShellEnvironment } from './shell-constants.ts'

/** Finds every text that a script passes to cqlsh. */
export const findCqlshInput = (script: MappedText): readonly MappedText[] => scanScript(script, 0)

/** Like `findCqlshInput`, but returns only texts with keyspace or table statements. */
export function findCqlInShell(script: MappedText): readonly MappedText[] {
  return findCqlshInput(script).filter(({ text }) => looksLikeCql(text))
}

/** Like `findCqlInShell`, for one command that is already split into words: `["cqlsh", "-e", "…"]`. */
export function findCqlInArgv(words: readonly MappedText[], environment?: ShellEnvironment): readonly MappedText[] {
  return scanCommand({ words }, new Map(), 0, environment).filter(({ text }) => looksLikeCql(text))
}

function scanScript(
  script: MappedText,
  depth: number,
  environment: ShellEnvironment = new Map(),
): readonly MappedText[] {
  if (!script.text.includes('cqlsh')) return []
  if (depth > inputLimits.shellDepth.max) throw new LimitExceededError(inputLimits.shellDepth, findMappedSpan(script)!)
  const variables = new Map<string, MappedText>()
  return parseShellCommands(expandShellConstants(script, environment)).flatMap(command => {
    // A word that the shell does not split, such as `${X:-cqlsh -e}`, has no further level.
    if (depth > 0 && command.words.some(({ text }) => text === script.text)) return []
    for (const word of command.words) {
      const assigned = /^([A-Za-z_]\w*)=/.exec(word.text)
      if (!assigned) break
      variables.set(assigned[1]!, sliceMappedText(word, assigned[0].length))
    }
    return scanCommand(command, variables, depth)
  })
}

type Variables = ReadonlyMap<string, MappedText>

function scanCommand(
  command: ShellCommand,
  variables: Variables,
  depth: number,
  environment?: ShellEnvironment,
): readonly MappedText[] {
  const { words } = command
  const cqlshIndex = words.findIndex(({ text }) => /^cqlsh(?:\.py|-[\w.]+)?$/.test(baseName(text)))
  if (cqlshIndex >= 0)
    return getCqlshInput(command, words.slice(cqlshIndex + 1), variables).map(text =>
      substituteVariable(text, variables),
    )
  // Look into `bash -c "…"` and `ssh host '…'`, but not into text that is only printed or matched.
  if (/^(?:echo|printf|log\w*|info|die|grep|sed|cat)$/.test(words[0]?.text ?? '')) return []
  return words.filter(({ text }) => /cqlsh\s/.test(text)).flatMap(text => scanScript(text, depth + 1, environment))
}

/** Returns the CQL that cqlsh receives. `--execute` takes precedence over standard input. */
function getCqlshInput(
  command: ShellCommand,
  options: readonly MappedText[],
  variables: Variables,
): readonly MappedText[] {
  for (const [index, option] of options.entries()) {
    const prefixLength = /^--execute=/.exec(option.text)?.[0].length
    if (prefixLength !== undefined) return [sliceMappedText(option, prefixLength)]
    if (/^(?:-e|--execute)$/.test(option.text)) return options.slice(index + 1, index + 2)
    if (/^-e./s.test(option.text)) return [sliceMappedText(option, 2)]
  }
  if (command.input) return [command.input]
  return command.pipedFrom ? getCommandOutput(command.pipedFrom, variables) : []
}

function getCommandOutput(command: ShellCommand, variables: Variables): readonly MappedText[] {
  const [program, ...args] = command.words
  const name = program?.text
  if (name === 'cat') return command.input ? [command.input] : []
  if (name === 'tee') return command.pipedFrom ? getCommandOutput(command.pipedFrom, variables) : []
  if (name === 'printf') {
    const [format, ...values] = args
      .slice(args[0]?.text === '--' ? 1 : 0)
      .map(arg => substituteVariable(arg, variables))
    return format ? [expandEscapes(applyFormat(format, values))] : []
  }
  if (name !== 'echo') return []

  const firstOperand = args.findIndex(({ text }) => !/^-[neE]+$/.test(text))
  const words = firstOperand < 0 ? [] : args.slice(firstOperand)
  const createSeparator = (word: MappedText) =>
    createComputedMappedText(' ', findMappedSpan(word) ?? findMappedSpan(program!)!)
  const output = concatMappedText(
    words.flatMap((word, index) => (index === 0 ? [word] : [createSeparator(word), word])),
  )
  return [expandEscapes(output)]
}

/** Replaces each conversion, such as `%s`, with its value. `printf` repeats the format while values are left. */
function applyFormat(format: MappedText, values: readonly MappedText[]): MappedText {
  const conversions = [...format.text.matchAll(/%(?:%|[-+#.\d]{0,9}[a-z])/g)]
  const parts: MappedText[] = []
  let used = 0

  do {
    let offset = 0
    for (const { 0: conversion, index } of conversions) {
      const value = conversion === '%%' ? sliceMappedText(format, index, index + 1) : values[used++]
      parts.push(sliceMappedText(format, offset, index), value ?? emptyMappedText)
      offset = index + conversion.length
    }
    parts.push(sliceMappedText(format, offset))
  } while (used > 0 && used < values.length)

  return concatMappedText(parts)
}

/**
 * Expands `\n` and `\t` as `echo -e` and `printf` do. `\n` separates statements, and has no other meaning inside one.
 */
function expandEscapes(text: MappedText): MappedText {
  const parts: MappedText[] = []
  let offset = 0
  for (const { 0: match, index } of text.text.matchAll(/\\[nt]/g)) {
    parts.push(
      sliceMappedText(text, offset, index),
      createComputedMappedText(match === '\\n' ? '\n' : '\t', findMappedSpan(sliceMappedText(text, index, index + 2))!),
    )
    offset = index + 2
  }
  return concatMappedText([...parts, sliceMappedText(text, offset)])
}

/** Substitutes a text that consists of one variable, if the script has assigned that variable. */
function substituteVariable(text: MappedText, variables: Variables): MappedText {
  const name = /^\$\{?([A-Za-z_]\w*)\}?\s*;?$/.exec(text.text.trim())?.[1]
  return (name === undefined ? undefined : variables.get(name)) ?? text
}
