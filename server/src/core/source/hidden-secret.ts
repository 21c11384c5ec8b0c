/**
 * Lines of files as they may be shown: the values of secrets are replaced by dots of the same length. It errs on the
 * side of hiding: what looks like a key or follows a word such as `password` is not shown, whichever format it stands
 * in.
 */
import { textBefore } from '../strings/text-ends.ts'

/** Names of secrets, also misspelt ones: a mistyped password is a password. */
const secretWords = [
  'p{1,4}a{0,4}s{1,6}w(?!ord_?(?:validator|generator|authenticator))',
  'pas{1,4}phr',
  '(?<![a-z])p(?:wd?|ass)(?![a-z])',
  '(?:store|key)_?pass',
  'secret',
  'priv[a-z]{0,8}[_-]?key',
  'pre-?shared[_-]?key',
  'credential(?!s?_(?:validity|update|cache))',
  '(?:api|access|auth)[_-]?key',
  '(?<!initial_)token(?!s|_?range)',
  'authorization',
]
const secretWord = secretWords.join('|')
const secretName = new RegExp(secretWord, 'i')

const quotedValue = /'[^']*'?|"[^"]*"?/y
const value = /'[^']*'?|"[^"]*"?|[^\s"']+/y

/**
 * A way in which secrets are written: what it begins with, what stands between that and the secret, and the secret.
 * Three small patterns, each tried at one place, are linear where one long one is not.
 */
interface SecretPattern {
  readonly start: RegExp
  readonly between?: RegExp
  readonly secret: RegExp
  /** Sure enough to be looked for in sentences, too, where `password: write …` is no password. */
  readonly inSentences: boolean
}

const namedSecret = new RegExp(secretWord, 'gi')

const secretPatterns: readonly SecretPattern[] = [
  // `keystore_password: x`, to the end of the line: a secret may have blanks, quotes and signs of any kind.
  { start: namedSecret, between: /[\w.\]-]{0,80}["']?\s{0,40}[=:]\s{0,40}/y, secret: /.+/sy, inSentences: false },
  // `-Dx.password=x`
  { start: namedSecret, between: /[\w.\]-]{0,80}=/y, secret: value, inSentences: true },
  // `WITH PASSWORD 'x'`
  { start: namedSecret, between: /\w{0,40}\s{0,20}=?\s{0,20}/y, secret: quotedValue, inSentences: false },
  // `https://me:x@host`, `https://x@host`
  { start: /:\/\//g, between: /[^\s/:@"']{0,200}:/y, secret: /[^\s"'@]{1,200}(?=@)/y, inSentences: true },
  { start: /:\/\//g, secret: /[^\s/:@"']{8,200}(?=@)/y, inSentences: true },
  // `nodetool -pw x`, `keytool -storepass x`, `wg set wg0 private-key x`
  {
    start: /(?:^|[\s"'])--?(?=[a-z])/gi,
    between: /(?:pw|\w{0,20}pass(?:word|wd)?|token|secret)(?:\s{1,20}|=)/iy,
    secret: value,
    inSentences: false,
  },
  { start: /\b(?:private|preshared)-key/gi, between: /\s{1,20}|=/y, secret: value, inSentences: false },
  // `mysql -px`, `sshpass -p x`, `cqlsh -u me -p x`
  {
    start: /\b(?:sshpass|cqlsh|mysql|mariadb|mongo|redis-cli)/g,
    between: /[^|;&]{0,200}?\s-[pa]\s{0,20}/y,
    secret: value,
    inSentences: true,
  },
  // `curl -u me:x`; two numbers are a user and a group.
  {
    start: /\s(?:-u|--user)[ =]?["']?/g,
    between: /(?!\d{1,20}:\d{1,20}\b)[^\s:"']{1,100}:/y,
    secret: /[^\s"']+/y,
    inSentences: true,
  },
  { start: /\bBearer\s/g, between: /\s{0,20}/y, secret: /[\w.~+/=-]{8,}/y, inSentences: true },
  // `LOGIN me 'x'` of cqlsh, and the passwords of JMX.
  { start: /\bLOGIN\s/gi, between: /\s{0,20}["\w]{1,100}\s{1,20}/y, secret: quotedValue, inSentences: true },
  { start: /^\s{0,100}LOGIN\s/g, between: /\s{0,20}["\w]{1,100}\s{1,20}/y, secret: value, inSentences: false },
  { start: /^\s{0,100}(?:monitor|control)Role\s/g, between: /\s{0,20}/y, secret: value, inSentences: false },
  // Tokens that say what they are.
  {
    start: /\b(?:gh[opsur]_|github_pat_|glpat-|xox[abprs]-|AKIA|hvs\.|eyJ)/g,
    secret: /[\w.-]{12,}/y,
    inSentences: true,
  },
]

const keyLine = /^\s*PublicKey\s*=/i
const keyLike = /[A-Za-z0-9+/]{40,4000}={0,2}/g

/** In a longer line the name of a secret may be far from its value. */
const longestLine = 2000

/** A line whose secrets are hidden, character for character as long as the line. */
export function withoutSecrets(line: string): string {
  const isLong = line.length > longestLine && secretName.test(line)
  const assigned = isLong ? line.search(/[=:]/) + 1 : line.length
  return withoutKeys(secretPatterns.reduce(withoutPattern, line.slice(0, assigned) + dots(line.slice(assigned))))
}

/** With or without its line break. */
export function holdsSecret(line: string): boolean {
  const text = line.trimEnd()
  return withoutSecrets(text) !== text
}

/**
 * A message, a title or a name whose secrets are hidden: what quotes a file may quote a key that was pasted into a
 * wrong field. Sentences about passwords stay as they are.
 */
export function sentenceWithoutSecrets(text: string): string {
  if (!mayHoldSecret.test(text)) return text
  const shown = secretPatterns.filter(({ inSentences }) => inSentences).reduce(withoutPattern, text)
  return shown.replace(keyLike, key => (isOfWords(key) ? key : dots(key)))
}

/** 32 bytes in base64, as `wg` writes them. */
export const keyPattern = /^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=$/
/** Without the `=` behind. */
const keyLength = 43

/**
 * A name in which a pasted key is dots and a number below 1,000: that tells two such names apart and gives no key away.
 */
export function nameWithoutKeys(name: string): string {
  if (!name.includes('=')) return name
  const hidden = (piece: string) => {
    const key = keyAtEndOf(piece)
    if (key === undefined) return piece
    const number = [...key].reduce((sum, sign) => (sum * 31 + sign.charCodeAt(0)) % 997, 0)
    return `${piece.slice(0, -keyLength - 1)}••••${number}`
  }
  return name
    .split(/(?<==)/)
    .map(hidden)
    .join('')
}

function keyAtEndOf(text: string): string | undefined {
  const key = text.slice(-keyLength - 1, -1)
  // The long name of a flag of Java, or of its G1, may stand before a `=` too.
  return keyPattern.test(text.slice(-keyLength - 1)) && !/^\+?(?:G1)?(?:[A-Z][a-z]+)+$/.test(key) ? key : undefined
}

/** Whether a text was made of such a name: then it has no place in a file. */
export const holdsHiddenKey = (text: string): boolean => text.includes('••••')

/** What all patterns of sentences need. */
const mayHoldSecret =
  /(?<![a-z0-9+/])[a-z0-9+/]{40}|\w=\S|@|\s-[pu]|Bearer|LOGIN|gh[opsur]_|github_pat_|glpat-|xox|AKIA|hvs\.|eyJ/i

function withoutPattern(text: string, { start, between, secret }: SecretPattern): string {
  let shown = ''
  let from = 0
  start.lastIndex = 0
  while (start.test(text)) {
    const begin = between ? endOfMatch(between, text, start.lastIndex) : start.lastIndex
    const end = begin === undefined ? undefined : endOfMatch(secret, text, begin)
    if (begin === undefined || end === undefined) continue
    const found = text.slice(begin, end)
    shown += text.slice(from, begin) + (isPlainWord(found) ? found : dots(found))
    from = end
    start.lastIndex = end
  }
  return shown + text.slice(from)
}

/** Where a match ends that begins right there. */
function endOfMatch(pattern: RegExp, text: string, at: number): number | undefined {
  pattern.lastIndex = at
  return pattern.test(text) ? pattern.lastIndex : undefined
}

/** Whether a value under a name is a secret, or holds one: then neither is shown. */
export function isSecretValue(name: string, value: string): boolean {
  const line = `${name}=${value}`
  return withoutSecrets(line) !== line
}

/** Paths and long names are mostly words of small letters; keys have few of them by chance. */
function isOfWords(text: string): boolean {
  // Words before a key, or in it by chance, do not make it harmless.
  if (keyAtEndOf(text.replace('==', '=')) !== undefined) return false
  return text.replace(/[A-Z]?[a-z]{3,}|\//g, '').length < text.length * 0.4
}

/** Lines that are searched for the key of a value. */
const farthestKey = 200

/**
 * A line of a file whose secrets are hidden, also those whose name stands on a line above. `lineAt` gives the text of a
 * line, from 0.
 */
export function lineWithoutSecrets(lineAt: (line: number) => string, line: number): string {
  const text = lineAt(line)
  const question = /^\s{0,100}:\s/.test(text) && line > 0 ? lineAt(line - 1).slice(0, 1000) : ''
  if (/^\s{0,100}\?\s/.test(question) && secretName.test(question)) return text.replace(/[^\s:].*/, dots)
  const indent = text.search(/\S/)
  if (indent > 0 && !isKeyAlone(text.slice(0, 1000)))
    for (let above = line - 1; above >= Math.max(0, line - farthestKey); above--) {
      const other = lineAt(above).slice(0, 1000)
      const depth = other.search(/\S/)
      if (depth < 0 || depth >= indent) continue
      if (isKeyAlone(other) && secretName.test(other)) return dots(text)
      break
    }
  return withoutSecrets(text)
}

/** A key of YAML whose value stands on the lines below. */
function isKeyAlone(line: string): boolean {
  const colon = line.indexOf(':')
  const key = line.slice(0, Math.max(0, colon)).replace(/^[ \t-]+/, '')
  const behind = textBefore(line.slice(colon + 1), '#').trim()
  return /^["']?[\w.-]+["']?[ \t]*$/.test(key) && /^(?:[|>][-+0-9]*)?$/.test(behind)
}

/**
 * Of a public key the first letters stay, to tell it from others; not more, for a private key may stand there by
 * mistake.
 */
function withoutKeys(line: string): string {
  const shown = keyLine.test(line) ? 4 : 0
  return line.replace(keyLike, key => (isOfWords(key) ? key : key.slice(0, shown) + dots(key.slice(shown))))
}

/** Values that no secret has: switches, class names, rights of JMX. */
function isPlainWord(text: string): boolean {
  return /^\s*["']?(?:true|false|null|~|read(?:only|write)|PasswordAuthenticator|org\.apache\.[\w.]+)["']?\s*$/.test(
    text,
  )
}

const dots = (value: string) => value.replace(/[^\s'",{}]/g, '•')
