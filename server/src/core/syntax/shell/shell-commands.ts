/** Groups shell tokens into simple commands, each with its input. Conditions and loops are not evaluated. */
import type { MappedText } from '../../source/mapped-text.ts'
import { type ShellRedirection, tokenizeShell } from './shell-lexer.ts'
import { joinShellWordSegments, unescapeHereDocument } from './shell-words.ts'

export interface ShellCommand {
  readonly words: readonly MappedText[]
  /** The previous command in the pipeline. */
  readonly pipedFrom?: ShellCommand
  /** The here-document or here-string. */
  readonly input?: MappedText
  /** The file after `<`. */
  readonly inputFile?: MappedText
  /** The file after the first `>` or `>>`. */
  readonly outputFile?: MappedText
  readonly appendsOutput?: boolean
}

type CommandBuilder = { -readonly [K in keyof ShellCommand]: ShellCommand[K] } & { words: MappedText[] }

const keywords = new Set(['if', 'then', 'elif', 'else', 'while', 'until', 'do', '!', '{', 'time', 'exec', 'fi', 'done'])

/** Accepts any text and runs in linear time. */
export function parseShellCommands(script: MappedText): readonly ShellCommand[] {
  const commands: ShellCommand[] = []
  let command: CommandBuilder = { words: [] }
  // A here-document's body follows the line of its command, so all tokens are read first.
  for (const token of [...tokenizeShell(script.text, 'shell')]) {
    const isEmpty = command.words.length === 0
    if (token.kind === 'redirection') {
      redirect(command, token, script)
    } else if (token.kind === 'word') {
      const isKeyword = isEmpty && !token.startsWithQuote && keywords.has(token.text)
      if (!isKeyword) command.words.push(joinShellWordSegments(script, token.segments))
    } else if (!isEmpty) {
      commands.push(command)
      command = token.text === '|' || token.text === '|&' ? { words: [], pipedFrom: command } : { words: [] }
    } else if (!command.pipedFrom) {
      // An open pipe is kept, because its next command may be on the following line.
      command = { words: [] }
    }
  }
  return command.words.length > 0 ? [...commands, command] : commands
}

function redirect(command: CommandBuilder, { text, target, body }: ShellRedirection, script: MappedText): void {
  if (!target) return
  if (text === '<') command.inputFile = joinShellWordSegments(script, target.segments)
  if ((text === '>' || text === '>>') && !command.outputFile) {
    command.outputFile = joinShellWordSegments(script, target.segments)
    command.appendsOutput = text === '>>'
  }
  if (text === '<<<') command.input = joinShellWordSegments(script, target.segments)
  if (body) {
    const document = joinShellWordSegments(script, body)
    command.input = target.hasQuotes ? document : unescapeHereDocument(document)
  }
}
