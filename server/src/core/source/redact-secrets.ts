/**
 * Redacts secrets in source lines and messages by replacing their characters with dots.
 *
 * Redaction errs on the side of hiding: anything that looks like a key or follows a word such as `password` is
 * redacted, in any file format.
 */
import { substringBefore } from '../strings/trim.ts'

/**
 * Patterns for the names of secrets, including misspellings: the value of a mistyped `password` is still a password.
 */
const secretNameSources = [
  'p{1,4}a{0,4}s{1,6}w(?!ord_?(?:validator|generator|authenticator))',
  'pas{1,4}phr',
  '(?<![a-z])p(?:wd?|ass)(?![a-z])',
  '(?:store|key)_?pass',
  'secret',
  'priv[a-z]{0,8}[_-]?key',
  'pre-?shared[_-]?key',
  'credential(?!s?_(?:validity|update|cache))',
  '(?:api|access|auth|licen[cs]e)[_.-]?key',
  '(?<!initial_)token(?!s|_?range)',
  'authorization',
  // By Ansible's convention, the variables of an encrypted file.
  '(?<![a-z])vault_',
]
const secretNameSource = secretNameSources.join('|')
const secretNamePattern = new RegExp(secretNameSource, 'i')

export const isSecretName = (name: string): boolean => secretNamePattern.test(name)

const quotedValuePattern = /'(?:[^']|'')*'?|"[^"]*"?|\$\$.*/y
const valuePattern = /'[^']*'?|"[^"]*"?|[^\s"']+/y

/**
 * One syntax for secrets: a prefix, a separator and the secret itself. Three small patterns, each tried at one
 * position, run in linear time, whereas one long pattern does not.
 */
interface SecretPattern {
  readonly prefix: RegExp
  readonly separator?: RegExp
  readonly secret: RegExp
  /** The pattern is specific enough to apply to messages too, where `password: write …` contains no password. */
  readonly inMessages: boolean
}

const secretNamePrefix = new RegExp(secretNameSource, 'gi')
const storePasswordPrefix = /(?:store|key)_?password/gi

/**
 * `me:x@host`, as in a seed. The password may contain `,` and `@`, but `db1:7000,` is a port, and
 * `cassandra:5.0@sha256` is an image.
 */
const loginPattern: SecretPattern = {
  prefix: /\w:(?!\/\/|\d{1,5}[,;])/g,
  secret: /[^\s"@]{1,200}(?:@[^\s"@,]{0,100}){0,5}(?=@(?!sha\d)[\w[${])/y,
  inMessages: true,
}

const secretPatterns: readonly SecretPattern[] = [
  // `keystore_password: x`, to the end of the line, because a secret may contain spaces, quotes and any other
  // character.
  {
    prefix: secretNamePrefix,
    separator: /[\w.\]-]{0,80}["']?\s{0,40}[=:]\s{0,40}/y,
    secret: /.+/sy,
    inMessages: false,
  },
  // `keystore_password x`, without its colon. No column of a CQL table has such a name, as it has in `password text`.
  { prefix: storePasswordPrefix, separator: /[ \t;]{1,40}/y, secret: /[^=:|].*/sy, inMessages: false },
  { prefix: storePasswordPrefix, secret: /(?!_|file)[^\s=:|"'`]{4,200}\s{0,40}$/iy, inMessages: false },
  // `keystore_password | x`, in a table of cqlsh.
  { prefix: secretNamePrefix, separator: /[\w.]{0,80} {1,200}\|/y, secret: /.+/sy, inMessages: false },
  // `"-pw", "x"`, in a list of arguments.
  { prefix: /["']--?(?:pw|password)["'], ?/g, secret: valuePattern, inMessages: true },
  // `-Dx.password=x`
  { prefix: secretNamePrefix, separator: /[\w.\]-]{0,80}=/y, secret: valuePattern, inMessages: true },
  // `WITH PASSWORD 'x'`
  { prefix: secretNamePrefix, separator: /\w{0,40}\s{0,20}=?\s{0,20}/y, secret: quotedValuePattern, inMessages: false },
  // `https://me:x@host`, `https://x@host`
  { prefix: /:\/\//g, separator: /[^\s/:@"']{0,200}:/y, secret: /[^\s"'@]{1,200}(?=@)/y, inMessages: true },
  { prefix: /:\/\//g, secret: /[^\s/:@"']{8,200}(?=@)/y, inMessages: true },
  loginPattern,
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
  // `-u me -p x`, as the arguments of any program.
  {
    prefix: /(?<![\w-])(?:-u|--user(?:name)?)[ =]/g,
    separator: /\S{1,100} {1,20}-p[ =]{1,20}/y,
    secret: valuePattern,
    inMessages: true,
  },
  // `curl -u me:x`. Two numbers are a user id and a group id, not credentials.
  {
    prefix: /\s(?:-u|--user)[ =]?["']?/g,
    separator: /(?!\d{1,20}:\d{1,20}\b)[^\s:"']{1,100}:/y,
    secret: /[^\s"']+/y,
    inMessages: true,
  },
  { prefix: /\bBearer\s/g, separator: /\s{0,20}/y, secret: /[\w.~+/=-]{8,}/y, inMessages: true },
  // cqlsh's `LOGIN me 'x'`, and JMX passwords.
  { prefix: /\bLOGIN\s/gi, separator: /\s{0,20}["\w]{1,100}\s{1,20}/y, secret: quotedValuePattern, inMessages: true },
  { prefix: /^\s{0,100}LOGIN\s/g, separator: /\s{0,20}["\w]{1,100}\s{1,20}/y, secret: valuePattern, inMessages: false },
  { prefix: /^\s{0,100}(?:monitor|control)Role\s/g, separator: /\s{0,20}/y, secret: valuePattern, inMessages: false },
  // The keys of netplan, even if one is too short to look like a key.
  {
    prefix: /(?<![\w-])(?:keys?|private|shared):/g,
    separator: / {1,20}["']?/y,
    secret: /(?!\/etc\/)[A-Za-z0-9+/]{24,4000}/y,
    inMessages: false,
  },
  // Access tokens with a well-known prefix.
  {
    prefix: /\b(?:gh[opsur]_|github_pat_|glpat-|xox[abprs]-|AKIA|hvs\.|eyJ)/g,
    secret: /[\w.-]{12,}/y,
    inMessages: true,
  },
]

const publicKeyLinePattern = /^\s*PublicKey\s*=/i
const keyLikePattern = /[A-Za-z0-9+/]{40,4000}={0,2}/g

/** In a longer line, the name of a secret may be far from its value. */
const maxLineLength = 2000

/** Redacts the secrets in a line. The result has the same length as the line. */
export function redactLine(line: string): string {
  const isLong = line.length > maxLineLength && secretNamePattern.test(line)
  const valueStart = isLong ? line.search(/[=:]/) + 1 : line.length
  return redactKeys(
    secretPatterns.reduce(redactMatches, line.slice(0, valueStart) + maskSecret(line.slice(valueStart))),
  )
}

const leadingNamePattern = /^[\s-]{0,100}[\w.-]{1,200}[ \t;]{1,40}(?=[^\s=:])/

/**
 * Redacts a text that starts with the name of a setting. Unlike in CQL or prose, whatever follows the name of a secret
 * is its value there, even without a `:` or `=` in between.
 */
export function redactSetting(text: string): string {
  const redacted = redactLine(text)
  const [name = ''] = leadingNamePattern.exec(redacted) ?? []
  return secretNamePattern.test(name) ? name + maskSecret(redacted.slice(name.length)) : redacted
}

/** Checks whether a line contains a secret. The line may include its line break. */
export function containsSecret(line: string): boolean {
  const text = line.trimEnd()
  return redactLine(text) !== text
}

/**
 * Redacts the secrets in a message, title or name. Text that quotes a file may contain a key that was pasted into the
 * wrong field. Sentences about passwords are left unchanged.
 */
export function redactMessage(text: string): string {
  if (!possibleSecretPattern.test(text)) return text
  const redacted = secretPatterns.filter(({ inMessages }) => inMessages).reduce(redactMatches, text)
  return redacted.replace(keyLikePattern, key => (isMostlyWords(key) ? key : maskSecret(key)))
}

/** Redacts the passwords in a list of hosts before it is split at its commas. The result has the same length. */
export const redactLogins = (hosts: string): string =>
  hosts.includes('@') ? redactMatches(hosts, loginPattern) : hosts

/** A WireGuard key: 32 bytes in base64, as `wg` prints them. */
export const wireguardKeyPattern = /^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=$/
/** Excludes the trailing `=`. */
const keyLength = 43

/**
 * Replaces each key that was pasted into a name with dots and a hash below 1,000. The hash distinguishes two such names
 * without revealing the key.
 */
export function redactWireGuardKeysInName(name: string): string {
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
  // A long JVM flag name, including a G1 flag, can also precede a `=`.
  return wireguardKeyPattern.test(text.slice(-keyLength - 1)) && !/^\+?(?:G1)?(?:[A-Z][a-z]+)+$/.test(key)
    ? key
    : undefined
}

/** Checks whether a text contains a name with a redacted key. Such a text must not be written to a file. */
export const containsRedactedKey = (text: string): boolean => text.includes('••••')

/** A quick precheck: every pattern that applies to messages needs one of these. */
const possibleSecretPattern =
  /(?<![a-z0-9+/])[a-z0-9+/]{40}|\w=\S|@|\s-[pu]|Bearer|LOGIN|gh[opsur]_|github_pat_|glpat-|xox|AKIA|hvs\.|eyJ/i

/** An absolute path. A key in base64 may start with a slash too, so the first folder must be a usual one. */
const keyFilePattern = /^["']?\/(?:etc|run|var|opt|root|home|usr|srv|mnt|dev)\/[\w./%@-]{1,200}["']?;?\s{0,40}$/

function redactMatches(text: string, { prefix, separator, secret }: SecretPattern): string {
  let redacted = ''
  let copiedUpTo = 0
  prefix.lastIndex = 0
  while (prefix.test(text)) {
    const start = separator ? findMatchEnd(separator, text, prefix.lastIndex) : prefix.lastIndex
    const end = start === undefined ? undefined : findMatchEnd(secret, text, start)
    if (start === undefined || end === undefined) continue
    const match = text.slice(start, end)
    const isKeyFile = /key$/i.test(text.slice(prefix.lastIndex - 3, prefix.lastIndex)) && keyFilePattern.test(match)
    redacted += text.slice(copiedUpTo, start) + (isNonSecretValue(match) || isKeyFile ? match : maskSecret(match))
    copiedUpTo = end
    prefix.lastIndex = end
  }
  return redacted + text.slice(copiedUpTo)
}

/** Returns the end of the match that starts exactly at `offset`, if there is one. */
function findMatchEnd(pattern: RegExp, text: string, offset: number): number | undefined {
  pattern.lastIndex = offset
  return pattern.test(text) ? pattern.lastIndex : undefined
}

/** Booleans, small numbers with a unit, addresses, references to variables, and the names of Cassandra's classes. */
const harmlessValuePattern =
  /^["']?(?:true|false|yes|no|\d{1,5}[a-z]{0,3}|\d{1,3}(?:\.\d{1,3}){1,3}|\$\{?\w{1,80}\}?|[a-z]{1,40}(?:Snitch|Strategy)|[|>]-?)?["']?$/i

/** Checks whether the form of a value shows that it is no secret, whatever its name. */
export const isHarmlessValue = (value: string): boolean => harmlessValuePattern.test(value)

/** Checks whether a named value is or contains a secret. In both cases the value must not be shown. */
export function isSecretValue(name: string, value: string): boolean {
  const line = `${name}=${value}`
  return redactLine(line) !== line
}

/**
 * Distinguishes paths and long names from keys. The former consist mostly of lowercase words, while a key contains few,
 * by chance.
 */
function isMostlyWords(text: string): boolean {
  // A key must be redacted even if words precede it or occur in it by chance.
  if (findTrailingKey(text.replace('==', '=')) !== undefined) return false
  return text.replace(/[A-Z]?[a-z]{3,}|\//g, '').length < text.length * 0.4
}

/** The number of lines to search upward for the YAML key of a value. */
const maxKeyDistance = 200

/**
 * Redacts the secrets in a line of a file, including a secret whose name is on an earlier line. `getLine` returns the
 * text of a zero-based line.
 */
export function redactLineInContext(getLine: (line: number) => string, line: number): string {
  const text = getLine(line)
  const explicitKeyLine = /^\s{0,100}:\s/.test(text) && line > 0 ? getLine(line - 1).slice(0, 1000) : ''
  if (/^\s{0,100}\?\s/.test(explicitKeyLine) && secretNamePattern.test(explicitKeyLine))
    return text.replace(/[^\s:].*/, maskSecret)
  if (isSecretNamedNearby(getLine, line))
    return redactLine(text.replace(/(?<=value: ).*|'(?:[^']|'')*'?|\$\$.*/, maskSecret))
  const indent = text.search(/\S/)
  if (indent > 0 && !isBlockKey(text.slice(0, 1000)))
    for (let above = line - 1; above >= Math.max(0, line - maxKeyDistance); above--) {
      const lineAbove = getLine(above).slice(0, 1000)
      const indentAbove = lineAbove.search(/\S/)
      if (indentAbove < 0 || indentAbove >= indent) continue
      if (isBlockKey(lineAbove) && secretNamePattern.test(lineAbove)) return maskSecret(text)
      break
    }
  return redactLine(text)
}

/**
 * Checks for the `value:` of a Kubernetes variable whose `name:` is that of a secret, and for a CQL string that follows
 * `PASSWORD` on an earlier line.
 */
function isSecretNamedNearby(getLine: (line: number) => string, line: number): boolean {
  const getTrimmed = (index: number) => (index < 0 ? '' : getLine(index).slice(0, 1000).trim())
  const text = getTrimmed(line)
  if (/^(?:- )?value: /.test(text)) {
    const nameLine = getTrimmed(text.startsWith('-') ? line + 1 : line - 1)
    return /^(?:- )?name: /.test(nameLine) && secretNamePattern.test(nameLine)
  }
  const textAbove = [3, 2, 1].map(distance => getTrimmed(line - distance)).join('')
  return /^=? {0,20}['$]/.test(text) && /password {0,20}=?$/i.test(textAbove)
}

/** Checks whether the line holds a YAML key whose value is on the following lines. */
function isBlockKey(line: string): boolean {
  const colon = line.indexOf(':')
  const key = line.slice(0, Math.max(0, colon)).replace(/^[ \t-]+/, '')
  const afterColon = substringBefore(line.slice(colon + 1), '#').trim()
  return /^["']?[\w.-]+["']?[ \t]*$/.test(key) && /^(?:[|>][-+0-9]*)?$/.test(afterColon)
}

/**
 * Redacts base64 keys. A public key keeps its first characters, to distinguish it from others. It keeps no more than
 * that, because a private key may have been put there by mistake.
 */
function redactKeys(line: string): string {
  const visibleLength = publicKeyLinePattern.test(line) ? 4 : 0
  return line.replace(keyLikePattern, key =>
    isMostlyWords(key) ? key : key.slice(0, visibleLength) + maskSecret(key.slice(visibleLength)),
  )
}

/** Checks for values that are never secrets: booleans, nulls, class names and JMX access levels. */
function isNonSecretValue(text: string): boolean {
  return /^\s*["']?(?:true|false|null|~|read(?:only|write)|PasswordAuthenticator|org\.apache\.[\w.]+)["']?\s*$/.test(
    text,
  )
}

export const maskSecret = (value: string): string => value.replace(/[^\s'",{}]/g, '•')
