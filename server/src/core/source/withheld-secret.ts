/**
 * Withheld secrets: the words that people commit in place of a key or password, such as `REDACTED` or
 * `NODE2_PUBLIC_KEY`. Like a placeholder, such a word leaves the value unknown.
 */

const toWordSet = (...lines: readonly string[]): ReadonlySet<string> => new Set(lines.join(' ').split(' '))

const removalWords = toWordSet(
  'redacted removed hidden masked omitted withheld censored scrubbed sanitized sanitised stripped elided deleted',
  'snip snipped placeholder vault vaulted replace replaced insert injected deploy deployment your here git committed',
)
/** Alone, these say nothing, as in the password `deploy`. */
const vagueWords = toWordSet('vault deploy deployment your here git committed insert')
const secretWords = toWordSet('key psk secret password passwd pass passphrase private public priv pub preshared')
const fillerWords = toWordSet(
  'a an the of for from in at on by to with not me is was be see set kept out goes time stored real value security',
  'keystore truststore store ansible before commit',
)

/** Longer texts are prose, or a damaged key. */
const phrasePattern = /^[[(*"' _-]{0,9}[A-Za-z][\w '-]{0,79}[\])*"'=]{0,9}$/

/**
 * No phrase is a valid key, so any phrase about a secret stands for one. A password can be any text, so `changeme`,
 * `my_password` and `hidden-dragon` are passwords.
 */
export function isWithheldSecret(text: string, kind: 'key' | 'password'): boolean {
  if (/^[*x•.#]{3,200}=?$/i.test(text)) return true
  if (!phrasePattern.test(text) || /[A-Za-z0-9]{26}/.test(text)) return false
  const words: readonly string[] = text.toLowerCase().match(/[a-z0-9]+/g) ?? []
  const saysRemoved = words.some(word => removalWords.has(word) && (words.length > 1 || !vagueWords.has(word)))
  if (kind === 'key')
    return (
      saysRemoved || words.some(word => secretWords.has(word) || /(?:priv|private|pub|public|shared)key/.test(word))
    )
  const isVariableName =
    /^[A-Z]\w{0,60}_(?:PASSWORD|PASS|PASSPHRASE)(?:_HERE)?$/.test(text) && text === text.toUpperCase()
  return isVariableName || words.includes('redacted') || (saysRemoved && words.every(isWordAboutSecrets))
}

/** In `NODE2_PUBLIC_KEY`, the remaining words name the owner. */
export const isWordAboutSecrets = (word: string): boolean =>
  removalWords.has(word) || secretWords.has(word) || fillerWords.has(word)

/** Checks whether most of the values that other hosts have for a secret are real. A word is then an oversight. */
export const areMostFilledIn = (real: number, total: number): boolean => 2 * real > total
