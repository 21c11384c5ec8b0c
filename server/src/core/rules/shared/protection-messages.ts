/** What to say if a setting or variable that was meant to protect a node has no effect. */

import type { Protection } from '../../catalog/protection-names.ts'
import { namePlan, text, type Wording } from '../../format/text.ts'
import { getClientEncryption, getInternodeEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'

interface ProtectionFacts {
  /** Returns the state of the node, or undefined if it is unknown. */
  readonly read: (node: Node) => string | undefined
  readonly off: string
  /** A clause that says what is unprotected. */
  readonly danger: string
  /** What turns it on in cassandra.yaml. */
  readonly setting: string
  /** Turns it on in a running cluster. */
  readonly plan: Wording
}

const login: ProtectionFacts = {
  read: node => knownValue(getClassSetting(node, 'authenticator')),
  off: 'AllowAllAuthenticator',
  danger: 'anyone can log in without a password',
  setting: '`authenticator: PasswordAuthenticator`',
  plan: namePlan('login'),
}

const factsByProtection: { readonly [P in Protection]: ProtectionFacts } = {
  login,
  credentials: login,
  permissions: {
    read: node => knownValue(getClassSetting(node, 'authorizer')),
    off: 'AllowAllAuthorizer',
    danger: 'permissions are off and every user has full access',
    setting: '`authorizer: CassandraAuthorizer` and PasswordAuthenticator',
    plan: namePlan('login'),
  },
  'client-tls': {
    read: node => knownValue(getClientEncryption(node)),
    off: 'off',
    danger: 'TLS is off and client traffic is not encrypted',
    setting: '`enabled: true` and a keystore under client_encryption_options',
    plan: namePlan('client-encryption', { to: 'on' }),
  },
  'internode-tls': {
    read: node => knownValue(getInternodeEncryption(node)),
    off: 'none',
    danger: 'TLS is off and traffic between nodes is not encrypted',
    setting: '`internode_encryption: all` and a keystore under server_encryption_options',
    plan: namePlan('internode-encryption', { to: 'all' }),
  },
}

export function getProtectionState(node: Node, protection: Protection): 'on' | 'off' | 'unknown' {
  const { read, off } = factsByProtection[protection]
  const value = read(node)
  if (value === undefined) return 'unknown'
  return value === off ? 'off' : 'on'
}

export const describeDanger = (protection: Protection): string => factsByProtection[protection].danger

/** Says how to turn a protection on, in a phrase that follows a verb such as "set". One node alone needs no plan. */
export function describeEnabling(protection: Protection, file: string, isSingleNode: boolean): Wording {
  const { setting, plan } = factsByProtection[protection]
  if (!isSingleNode) return text`${setting} in ${file}; on a running cluster, follow ${plan}`
  const usesDefaultPassword = protection === 'login' || protection === 'credentials'
  return `${setting} in ${file}${usesDefaultPassword ? ', then change the password of role `cassandra`' : ''}`
}
