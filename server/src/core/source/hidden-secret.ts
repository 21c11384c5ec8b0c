/**
 * Lines of files as they may be shown: the values of secrets are replaced by dots of the same length. It errs on the
 * side of hiding: what looks like a key or follows a word such as `password` is not shown, whichever format it stands
 * in.
 */
import { substringBefore } from '../strings/text-ends.ts'

/** Names of secrets, also misspelt ones: a mistyped password is a password. */
const secretNameSources = [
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
const secretNameSource = secretNameSources.join('|')
const secretNamePattern = new RegExp(secretNameSource, 'i')

const quotedValuePattern = /'[^']*'?|"[^"]*"?/y
const valuePattern = /'[^']*'?|"[^"]*"?|[^\s"']+/y

/**
 * A way in which secrets are written: what it begins with, what stands between that and the secret, and the secret.
 * Three small patterns, each tried at one place, are linear where one long one is not.
 */
interface SecretPattern {
  readonly prefix: RegExp
  readonly separator?: RegExp
  readonly secret: RegExp
  /** Sure enough to be looked for in sentences, too, where `password: write …` is no password. */
  readonly inMessages: boolean
}

const secretNamePrefix = new RegExp(secretNameSource, 'gi')

const secretPatterns: readonly SecretPattern[] = [
  // `keystore_password: x`, to the end of the line: a secret may have blanks, quotes and signs of any kind.
  {
    prefix: secretNamePrefix,
    separator: /[\w.\]-]{0,80}["']?\s{0,40}[=:]\s{0,40}/y,
    secret: /.+/sy,
    inMessages: false,
  },
  // `-Dx.password=x`
  { prefix: secretNamePrefix, separator: /[\w.\]-]{0,80}=/y, secret: valuePattern, inMessages: true },
  // `WITH PASSWORD 'x'`
  { prefix: secretNamePrefix, separator: /\w{0,40}\s{0,20}=?\s{0,20}/y, secret: quotedValuePattern, inMessages: false },
  // `https://me:x@host`, `https://x@host`
  { prefix: /:\/\//g, separator: /[^\s/:@"']{0,200}:/y, secret: /[^\s"'@]{1,200}(?=@)/y, inMessages: true },
  { prefix: /:\/\//g, secret: /[^\s/:@"']{8,200}(?=@)/y, inMessages: true },
  // `nodetool -pw x`, `keytool -storepass x`, `wg set wg0 private-key x`
  {
    prefix: /(?:^|[\s"'])--?(?=[a-z])/gi,
    separator: /(?:pw|\w{0,20}pass(?:word|wd)?|token|secret)(?:\s{1,20}|=)/iy,
    secret: valuePattern,
    inMessages: false,
  },
  { prefix: /\b(?:private|preshared)-key/gi, separator: /\s{1,20}|=/y, secret: valuePattern, inMessages: false },
  // `mysql -px`, `sshpass -p x`, `cqlsh -u me -p x`
  {
    prefix: /\b(?:sshpass|cqlsh|mysql|mariadb|mongo|redis-cli)/g,
    separator: /[^|;&]{0,200}?\s-[pa]\s{0,20}/y,
    secret: valuePattern,
    inMessages: true,
  },
  // `curl -u me:x`; two numbers are a user and a group.
  {
    prefix: /\s(?:-u|--user)[ =]?["']?/g,
    separator: /(?!\d{1,20}:\d{1,20}\b)[^\s:"']{1,100}:/y,
    secret: /[^\s"']+/y,
    inMessages: true,
  },
  { prefix: /\bBearer\s/g, separator: /\s{0,20}/y, secret: /[\w.~+/=-]{8,}/y, inMessages: true },
  // `LOGIN me 'x'` of cqlsh, and the passwords of JMX.
  { prefix: /\bLOGIN\s/gi, separator: /\s{0,20}["\w]{1,100}\s{1,20}/y, secret: quotedValuePattern, inMessages: true },
  { prefix: /^\s{0,100}LOGIN\s/g, separator: /\s{0,20}["\w]{1,100}\s{1,20}/y, secret: valuePattern, inMessages: false },
  { prefix: /^\s{0,100}(?:monitor|control)Role\s/g, separator: /\s{0,20}/y, secret: valuePattern, inMessages: false },
  // Tokens that say what they are.
  {
    prefix: /\b(?:gh[opsur]_|github_pat_|glpat-|xox[abprs]-|AKIA|hvs\.|eyJ)/g,
    secret: /[\w.-]{12,}/y,
    inMessages: true,
  },
]

const publicKeyLinePattern = /^\s*PublicKey\s*=/i
const keyLikePattern = /[A-Za-z0-9+/]{40,4000}={0,2}/g

/** In a longer line the name of a secret may be far from its value. */
const maxLineLength = 2000

/** A line whose secrets are hidden, character for character as long as the line. */
export function redactLine(line: string): string {
  const isLong = line.length > maxLineLength && secretNamePattern.test(line)
  const valueStart = isLong ? line.search(/[=:]/) + 1 : line.length
  return redactKeys(secretPatterns.reduce(redactMatches, line.slice(0, valueStart) + mask(line.slice(valueStart))))
}

/** With or without its line break. */
export function containsSecret(line: string): boolean {
  const text = line.trimEnd()
  return redactLine(text) !== text
}

/**
 * A message, a title or a name whose secrets are hidden: what quotes a file may quote a key that was pasted into a
 * wrong field. Sentences about passwords stay as they are.
 */
export function redactMessage(text: string): string {
  if (!possibleSecretPattern.test(text)) return text
  const redacted = secretPatterns.filter(({ inMessages }) => inMessages).reduce(redactMatches, text)
  return redacted.replace(keyLikePattern, key => (isMostlyWords(key) ? key : mask(key)))
}

/** 32 bytes in base64, as `wg` writes them. */
export const wireguardKeyPattern = /^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=$/
/** Without the `=` behind. */
const keyLength = 43

/**
 * A name in which a pasted key is dots and a number below 1,000: that tells two such names apart and gives no key away.
 */
export function redactKeysInName(name: string): string {
  if (!name.includes('=')) return name
  const redactPart = (part: string) => {
    const key = findTrailingKey(part)
    if (key === undefined) return part
    const hash = [...key].reduce((sum, char) => (sum * 31 + char.charCodeAt(0)) % 997, 0)
    return `${part.slice(0, -keyLength - 1)}••••${hash}`
  }
  return name
    .split(/(?<==)/)
    .map(redactPart)
    .join('')
}

function findTrailingKey(text: string): string | undefined {
  const key = text.slice(-keyLength - 1, -1)
  // The long name of a flag of Java, or of its G1, may stand before a `=` too.
  return wireguardKeyPattern.test(text.slice(-keyLength - 1)) && !/^\+?(?:G1)?(?:[A-Z][a-z]+)+$/.test(key)
    ? key
    : undefined
}

/** Whether a text was made of such a name: then it has no place in a file. */
export const containsRedactedKey = (text: string): boolean => text.includes('••••')

/** What all patterns of sentences need. */
const possibleSecretPattern =
  /(?<![a-z0-9+/])[a-z0-9+/]{40}|\w=\S|@|\s-[pu]|Bearer|LOGIN|gh[opsur]_|github_pat_|glpat-|xox|AKIA|hvs\.|eyJ/i

function redactMatches(text: string, { prefix, separator, secret }: SecretPattern): string {
  let redacted = ''
  let copiedUpTo = 0
  prefix.lastIndex = 0
  while (prefix.test(text)) {
    const start = separator ? findMatchEnd(separator, text, prefix.lastIndex) : prefix.lastIndex
    const end = start === undefined ? undefined : findMatchEnd(secret, text, start)
    if (start === undefined || end === undefined) continue
    const match = text.slice(start, end)
    redacted += text.slice(copiedUpTo, start) + (isNonSecretValue(match) ? match : mask(match))
    copiedUpTo = end
    prefix.lastIndex = end
  }
  return redacted + text.slice(copiedUpTo)
}

/** Where a match ends that begins right there. */
function findMatchEnd(pattern: RegExp, text: string, offset: number): number | undefined {
  pattern.lastIndex = offset
  return pattern.test(text) ? pattern.lastIndex : undefined
}

/** Whether a value under a name is a secret, or holds one: then neither is shown. */
export function isSecretValue(name: string, value: string): boolean {
  const line = `${name}=${value}`
  return redactLine(line) !== line
}

/** Paths and long names are mostly words of small letters; keys have few of them by chance. */
function isMostlyWords(text: string): boolean {
  // Words before a key, or in it by chance, do not make it harmless.
  if (findTrailingKey(text.replace('==', '=')) !== undefined) return false
  return text.replace(/[A-Z]?[a-z]{3,}|\//g, '').length < text.length * 0.4
}

/** Lines that are searched for the key of a value. */
const maxKeyDistance = 200

/**
 * A line of a file whose secrets are hidden, also those whose name stands on a line above. `lineAt` gives the text of a
 * line, from 0.
 */
export function redactLineInContext(getLine: (line: number) => string, line: number): string {
  const text = getLine(line)
  const explicitKeyLine = /^\s{0,100}:\s/.test(text) && line > 0 ? getLine(line - 1).slice(0, 1000) : ''
  if (/^\s{0,100}\?\s/.test(explicitKeyLine) && secretNamePattern.test(explicitKeyLine))
    return text.replace(/[^\s:].*/, mask)
  const indent = text.search(/\S/)
  if (indent > 0 && !isBlockKey(text.slice(0, 1000)))
    for (let above = line - 1; above >= Math.max(0, line - maxKeyDistance); above--) {
      const lineAbove = getLine(above).slice(0, 1000)
      const indentAbove = lineAbove.search(/\S/)
      if (indentAbove < 0 || indentAbove >= indent) continue
      if (isBlockKey(lineAbove) && secretNamePattern.test(lineAbove)) return mask(text)
      break
    }
  return redactLine(text)
}

/** A key of YAML whose value stands on the lines below. */
function isBlockKey(line: string): boolean {
  const colon = line.indexOf(':')
  const key = line.slice(0, Math.max(0, colon)).replace(/^[ \t-]+/, '')
  const afterColon = substringBefore(line.slice(colon + 1), '#').trim()
  return /^["']?[\w.-]+["']?[ \t]*$/.test(key) && /^(?:[|>][-+0-9]*)?$/.test(afterColon)
}

/**
 * Of a public key the first letters stay, to tell it from others; not more, for a private key may stand there by
 * mistake.
 */
function redactKeys(line: string): string {
  const visibleLength = publicKeyLinePattern.test(line) ? 4 : 0
  return line.replace(keyLikePattern, key =>
    isMostlyWords(key) ? key : key.slice(0, visibleLength) + mask(key.slice(visibleLength)),
  )
}

/** Values that no secret has: switches, class names, rights of JMX. */
function isNonSecretValue(text: string): boolean {
  return /^\s*["']?(?:true|false|null|~|read(?:only|write)|PasswordAuthenticator|org\.apache\.[\w.]+)["']?\s*$/.test(
    text,
  )
}

const mask = (value: string) => value.replace(/[^\s'",{}]/g, '•')
