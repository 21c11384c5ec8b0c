/** Finds the secrets in a file of saved output, including those in output that is too damaged to be read. */

import type { SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { isWithheldSecret } from '../../source/withheld-secret.ts'
import { splitWords, type Text } from './line-reader.ts'
import type { SavedSecret } from './saved-output.ts'
import { unquote } from './values.ts'
import { matchDumpInterface } from './wg-show.ts'

/** The secret is the group at the end of the match. With a program, the match must be among its arguments. */
const secretPatterns: readonly (readonly [kind: SavedSecret['kind'], pattern: RegExp, program?: string])[] = [
  ['private-key', /(?:private key|PrivateKey)[^\n:=]{0,9}[:=] {0,9}([A-Za-z0-9+/]{43}=)/g],
  ['preshared-key', /(?:preshared key|PresharedKey)[^\n:=]{0,9}[:=] {0,9}([A-Za-z0-9+/]{43}=)/g],
  // `nodetool -pw x`, also as a JSON list of arguments.
  ['password', /-(?:pw|-password)(?:", | {1,9}|=)("[^"\n]{1,200}"|'[^'\n]{1,200}'|[^\s"']{1,200})/g],
  ['password', / -p {0,9}("[^"\n]{1,200}"|'[^'\n]{1,200}'|[^\s"']{1,200})/g, 'cqlsh'],
  // A row of the settings table, and a setting or JVM option in a log.
  ['password', /_password {1,200}\| {1,2000}(\S[^\r\n]{0,200})/g],
  ['password', /[a-z_.][Pp]assword=("[^"\n]{1,200}"|'[^'\n]{1,200}'|[^\s"',;}\]]{1,200})/g],
]

/** Nulls, variables and options. */
const nonSecretPattern = /^(?:null$|true$|false$|[$<%{(-])/i

export function findSecrets(file: SourceFile): readonly SavedSecret[] {
  const secrets = new Map<number, SavedSecret>()
  const add = (kind: SavedSecret['kind'], { text, start }: Text) =>
    secrets.set(start, { kind, span: createSpan(file, start, start + text.length) })
  for (const [kind, pattern, program] of secretPatterns)
    for (const { 0: match, 1: value = '', index } of file.text.matchAll(pattern)) {
      if (program && !findCommandBefore(file.text, index).includes(program)) continue
      const secret = unquote({ text: value.trimEnd(), start: index + match.length - value.length })
      if (secret.text !== '' && !nonSecretPattern.test(secret.text) && !isWithheldSecret(secret.text, 'password'))
        add(kind, secret)
    }
  // In a dump, an interface starts with its private and public key, and a peer with its public and preshared key.
  for (const { index } of file.text.matchAll(/=[\t ]{1,12}[A-Za-z0-9+/]{43}=/g)) {
    const start = Math.max(0, index - 43)
    const words = splitWords({ text: file.text.slice(start, start + 140).split('\n', 1)[0]!, start })
    if (words[0]?.text.length !== 44 || !words[1]) continue
    if (matchDumpInterface(words.slice(0, 4))) add('private-key', words[0])
    else add('preshared-key', words[1])
  }
  return [...secrets.values()].sort((a, b) => a.span.start - b.span.start)
}

function findCommandBefore(text: string, offset: number): string {
  return text
    .slice(Math.max(0, offset - 300), offset)
    .split(/[\n|;&]/)
    .at(-1)!
}
