/** Tells from the name of a setting or variable that nothing reads which protection its author wanted to turn on. */

export type Protection = 'internode-tls' | 'client-tls' | 'permissions' | 'login' | 'credentials'

/** The first row that has a word of the name decides. */
const wordsByProtection: readonly (readonly [Protection | undefined, readonly string[]])[] = [
  // Tools with credentials of their own.
  [undefined, ['jmx', 'reaper', 'medusa', 'exporter']],
  // Encryption at rest, user-defined functions, and the user of the process.
  [undefined, ['transparent', 'info', 'config', 'defined', 'daemon', 'uid', 'id']],
  ['client-tls', ['ssl', 'tls', 'encryption', 'keystore', 'truststore']],
  ['permissions', ['authorizer', 'authorization']],
  ['credentials', ['user', 'username', 'superuser', 'password', 'pass', 'credentials']],
  ['login', ['authenticator', 'authentication', 'auth']],
]

const protectiveStems = ['auth', 'crypt', 'secur', 'audit', 'mask', 'cipher', 'cert', 'password', 'firewall', 'cidr']

/** Also true for a protection on which Foretell has no advice, such as audit logging or encryption at rest. */
export const mentionsProtection = (name: string): boolean =>
  findNamedProtection(name) !== undefined || protectiveStems.some(stem => name.toLowerCase().includes(stem))

export function findNamedProtection(name: string): Protection | undefined {
  const words = name.toLowerCase().replaceAll('.', '_').replaceAll('-', '_').split('_')
  const protection = wordsByProtection.find(([, known]) => known.some(word => words.includes(word)))?.[0]
  const isInternode = words.includes('internode') || words.includes('server')
  return protection === 'client-tls' && isInternode ? 'internode-tls' : protection
}
