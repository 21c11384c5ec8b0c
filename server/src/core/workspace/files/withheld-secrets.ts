/** Finds the evidence in other files that nothing replaces a word such as `REDACTED` with the real secret. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { collectMountedPaths } from '../../deployments/collect-deployments.ts'
import type { Model } from '../../model/build-model.ts'
import { listKeysFilledElsewhere } from '../../model/mesh/forgotten-keys.ts'
import { hasAssumedKeys } from '../../model/mesh/node-faults.ts'
import type { Node } from '../../model/node/node.ts'
import type { LiteralPasswordSetting } from '../../model/node/password-settings.ts'
import { findLiteralPasswords } from '../../model/node/password-settings.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { baseName } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { areMostFilledIn } from '../../source/withheld-secret.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { RolePassword } from '../../validation/cql/role-password.ts'
import { findRolePassword } from '../../validation/cql/role-password.ts'
import { listWithheldKeys } from '../../validation/wireguard/unfilled-values.ts'

const listPasswords = memoize(findLiteralPasswords)

const listWithheldWords = memoize((parsed: ParsedFile): readonly string[] => {
  if (parsed.kind === 'wireguard')
    return unique(listWithheldKeys(parsed).map(({ valueSpan }) => getSpanText(valueSpan)))
  const passwords: readonly (RolePassword | LiteralPasswordSetting)[] =
    parsed.kind === 'cql'
      ? parsed.statements.flatMap(
          statement =>
            ((statement.kind === 'create-role' || statement.kind === 'alter-role') && findRolePassword(statement)) ||
            [],
        )
      : listPasswords(parsed)
  return unique(passwords.flatMap(({ isWithheld, span }) => (isWithheld ? getSpanText(span).replace(/["']/g, '') : [])))
})

const markMounted = memoize((parsed: ParsedFile): ParsedFile => ({ ...parsed, isMounted: true }))

export const listReplacingLines = memoize(
  ({ text }: SourceFile): readonly string[] => text.match(/\b(?:sed|perl|awk) [^\n]{1,300}/g) ?? [],
)

/** Marks the files with withheld secrets that a container gets unchanged. */
export function markMountedFiles(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const getMounted = lazy(() => collectMountedPaths(files.map(({ file }) => file)))
  const getCommands = lazy(() => files.flatMap(({ file }) => listReplacingLines(file)).join('\n'))
  return files.map(parsed => {
    const words = listWithheldWords(parsed)
    const isMounted = words.length > 0 && getMounted().has(parsed.file.path)
    return isMounted && ![...words, baseName(parsed.file.path)].some(word => getCommands().includes(word))
      ? markMounted(parsed)
      : parsed
  })
}

/** Names, by path, the settings that are withheld in a file and real on most other hosts of its mesh or cluster. */
export const indexSecretsFilledElsewhere = ({ meshes, clusters }: Model): ReadonlyMap<string, readonly string[]> =>
  new Map([
    ...meshes.flatMap(mesh =>
      mesh.interfaces.map(iface => [iface.file.file.path, listKeysFilledElsewhere(mesh, iface)] as const),
    ),
    ...clusters.flatMap(({ nodes }) => listPasswordsFilledElsewhere(nodes)),
  ])

export const listPathsWithAssumedKeys = ({ meshes }: Model): ReadonlySet<string> =>
  new Set(
    meshes.flatMap(mesh => mesh.interfaces.flatMap(iface => (hasAssumedKeys(mesh, iface) ? iface.file.file.path : []))),
  )

function listPasswordsFilledElsewhere(nodes: readonly Node[]): readonly (readonly [string, readonly string[]])[] {
  const yamls = unique(nodes.flatMap(({ yaml }) => yaml ?? []))
  const getReal = lazy(() =>
    groupBy(
      yamls.flatMap(listPasswords).filter(({ isWithheld, isDefault }) => !isWithheld && !isDefault),
      ({ key }) => key,
    ),
  )
  const isFilledElsewhere = ({ key, isWithheld }: LiteralPasswordSetting): boolean =>
    isWithheld && areMostFilledIn(getReal().get(key)?.length ?? 0, yamls.length - 1)
  return yamls.map(yaml => [
    yaml.file.path,
    listPasswords(yaml)
      .filter(isFilledElsewhere)
      .map(({ key }) => key),
  ])
}
