/** Detects characters that YAML does not allow anywhere. A byte order mark at the start of the text is allowed. */
import type { YamlLexerProblem } from './yaml-problem.ts'

const nonPrintablePattern = /[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu

/** Returns the first disallowed character. */
export function findControlCharacter(text: string): YamlLexerProblem | undefined {
  nonPrintablePattern.lastIndex = 0
  const match = nonPrintablePattern.exec(text)
  if (!match || (match.index === 0 && match[0] === '\ufeff')) return undefined
  return {
    detail: { kind: 'control-character', character: match[0] },
    start: match.index,
    end: match.index + match[0].length,
  }
}
