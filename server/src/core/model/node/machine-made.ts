/** Recognizes what a machine has made up, such as a token or a UUID, in text whose meaning is not known. */

import { listJavaFlagNames } from '../../catalog/java-flags.ts'
import { maskSecret, redactMessage } from '../../source/redact-secrets.ts'

/** Also matches a UUID that has lost a character. */
const uuidPattern = /[\da-f]{4}-[\da-f]{3,4}-[\da-f]{3,4}-[\da-f]{3,4}/i

/** The result has the same length. `UseConcMarkSweepGC`, a token of the ring and `i-0a1b….ec2.internal` are kept. */
export const maskMachineMade = (text: string): string =>
  text.replace(/[\w+-]{12,4000}/g, (word, start: number) =>
    isMachineMade(word) && !/^i(?:p)?-[\da-f-]{8,17}\./.test(text.slice(start, start + 24)) ? maskSecret(word) : word,
  )

/**
 * A comment or an option of a table may have a token. Outside quotes, such a word is a name. A key is masked first,
 * because its slashes would split it into words.
 */
export const maskCqlStrings = (text: string): string =>
  text.replace(/'[^']*'?/g, part => maskMachineMade(redactMessage(part)))

function isMachineMade(word: string): boolean {
  if (uuidPattern.test(word)) return true

  // Little is left of a name without its words. A long number is no name, but harmless.
  return word.split(/[_+-]/).some(run => {
    const rest = (run.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g) ?? []).filter(part => !isWord(part))
    const isOdd = run.length >= 12 && rest.length > 2 && rest.join('').length > 7
    return isOdd && !/^\d+[a-z]{0,3}$/i.test(run) && !listJavaFlagNames().includes(run)
  })
}

/** `dead` and `face` may be hexadecimal. */
const isWord = (part: string): boolean =>
  /^[A-Za-z][a-z]{2}/.test(part) && /[aeiouy]/i.test(part) && !/[^aeiouy]{4}|[jqz][^aeiou]|^[a-f]+$/i.test(part)
