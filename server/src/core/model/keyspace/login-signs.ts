/** Looks for signs that a cluster has logins, where no file states its authenticator. */

import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { authKeyspaceName } from './logins.ts'

const signInDeployment = /authenticat|\bauth\b|bitnami|cassandra_(?:user|pass)|[ "']-u[ "']|--username/i
const signInCode = /auth_?provider|authenticator|credentials|setUsername/i
const roleStatement = /\b(?:create|alter) {1,9}(?:role|user)\b/i

/** An operator enables authentication unless it is told not to. */
export function suggestsLogins(cluster: Cluster): boolean {
  const { nodes, templates, clients, unplacedClients = [], schemas, keyspaces } = cluster
  const members = [...nodes, ...templates]
  const files = unique(members.flatMap(({ span, yaml }) => [span.file, yaml?.file ?? span.file]))
  return (
    members.some(({ deployed }) => deployed?.operator) ||
    mentions(files, signInDeployment) ||
    mentions(
      schemas.map(({ file }) => file),
      roleStatement,
    ) ||
    keyspaces.some(({ name }) => name === authKeyspaceName) ||
    [...clients, ...unplacedClients].some(({ hasCredentials, codeFile }) =>
      codeFile
        ? signInCode.test(codeFile.text)
        : hasCredentials.kind !== 'absent' && knownValue(hasCredentials) !== false,
    )
  )
}

const mentions = (files: readonly SourceFile[], pattern: RegExp): boolean =>
  unique(files.flatMap(listOriginFiles)).some(({ text }) => pattern.test(text))
