/**
 * Files that hold something else than they will when they are used: encrypted as a whole, or a pointer to a text that
 * is kept elsewhere. Their node or host exists; what they say is unknown.
 */
import { baseName, dirName } from '../source/source-file.ts'

export type Encryption = 'ansible-vault' | 'git-crypt' | 'git-lfs' | 'git-annex' | 'sops' | 'pgp' | 'age' | 'openssl'

/** What each kind begins with. */
const signatures: readonly (readonly [Encryption, RegExp])[] = [
  ['ansible-vault', /^\$ANSIBLE_VAULT;/],
  ['git-crypt', /^\0GITCRYPT\0/],
  ['git-lfs', /^version https:\/\/(?:git-lfs|hawser)\.github\.com\//],
  ['git-annex', /^\/annex\/objects\//],
  ['sops', /^\{\s*"data"\s*:\s*"ENC\[AES256_GCM,/],
  ['pgp', /^-----BEGIN PGP MESSAGE-----/],
  ['age', /^(?:age-encryption\.org\/|-----BEGIN AGE ENCRYPTED FILE-----)/],
  ['openssl', /^(?:Salted__|U2FsdGVkX1)/],
]

/** How a text is kept from being read; undefined for one that can be. Looks at its beginning only. */
export function detectEncryption(text: string): Encryption | undefined {
  if (!/^[\s\ufeff]*[$\0v/{\-aSU]/.test(text.slice(0, 100))) return undefined
  const prefix = text.slice(0, 200).replace(/^[\s\ufeff]+/, '')
  return signatures.find(([, pattern]) => pattern.test(prefix))?.[0]
}

/**
 * Whether a file that cannot be read is surely what its name says. `cassandra.yml` among the variables of Ansible and
 * a `.conf` of any program are not.
 */
export function hasUnambiguousName(path: string): boolean {
  const name = baseName(path)
  if (/\.ya?ml$/i.test(name)) return name === 'cassandra.yaml' && !/(?:^|\/)(?:\w+_vars|vars|defaults)\//.test(path)
  if (!/\.conf$/i.test(name)) return true
  return /^wg\d+\.conf$/i.test(name) || /^(?:wireguard|wg[\w-]*)$/i.test(baseName(dirName(path)))
}
