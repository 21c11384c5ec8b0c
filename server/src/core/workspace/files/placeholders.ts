/** Finds Foretell's placeholders in a workspace. The rule, its fix and rename all read this list. */

import { lazy } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Mesh } from '../../model/mesh/mesh.ts'
import {
  areTwins,
  findAgreedValue,
  listOwnPlaceholders,
  type Placeholder,
  type PlaceholderInContext,
} from '../../model/mesh/placeholders.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { listReplacingLines } from './withheld-secrets.ts'

export function listPlaceholders(
  meshes: readonly Mesh[],
  files: readonly ParsedFile[],
  { wasInFiles }: Pick<WorkspaceOptions, 'wasInFiles'> = {},
): readonly PlaceholderInContext[] {
  const isRendered = createRenderingCheck(files)

  return meshes.flatMap(mesh => {
    const all = mesh.interfaces.flatMap(iface => listOwnPlaceholders(mesh, iface)).filter(own => !isRendered(own))
    const values = new Map<Placeholder, string | undefined>()

    return all.map(placeholder => {
      const listTwins = lazy(() => all.filter(other => areTwins(placeholder, other)))
      const findValue = () => {
        const first = listTwins()[0]!
        if (!values.has(first)) {
          const value = findAgreedValue(mesh, placeholder)
          const isNew = value !== undefined && !wasReplaced(value, listTwins(), mesh, wasInFiles)
          values.set(first, isNew ? value : undefined)
        }
        return values.get(first)
      }
      return { ...placeholder, listTwins, findValue }
    })
  })
}

/** A file that the edit missed still has the old value, and copying that would undo the edit. */
function wasReplaced(
  value: string,
  twins: readonly Placeholder[],
  { observed }: Mesh,
  wasInFiles: WorkspaceOptions['wasInFiles'],
): boolean {
  const text = twins[0]!.setting.key === 'Endpoint' ? `${value}:` : value

  // No host has loaded a file with a placeholder, so what it runs is older.
  const running = twins.flatMap(({ peer }) => (peer && observed.get(peer.iface)?.peers) ?? [])
  if (running.some(({ publicKey, endpoint }) => publicKey.value === text || endpoint?.value.startsWith(text)))
    return true

  return wasInFiles?.(unique(twins.map(({ span }) => getOriginPath(span))), text) === true
}

/** Another file may fill in a variable: it runs envsubst, rewrites the file, or names the variable. */
function createRenderingCheck(files: readonly ParsedFile[]): (placeholder: Placeholder) => boolean {
  const getOthers = lazy(() => files.filter(({ kind }) => kind !== 'wireguard').map(({ file }) => file))
  const getCommands = lazy(() =>
    getOthers()
      .flatMap(file => [...listReplacingLines(file), ...(file.text.match(/\benvsubst\b[^\n]{0,300}/g) ?? [])])
      .join('\n'),
  )

  return ({ span, isVariable }) => {
    if (!isVariable) return false
    const path = getOriginPath(span)
    const placeholder = getSpanText(span)
    // A file of Ansible variables may hold the placeholder itself, which defines nothing.
    const namesVariable = ({ text }: { readonly text: string }) =>
      text.includes(placeholder.slice(2, -1)) && !text.includes(placeholder)
    const commands = getCommands()
    return (
      commands.includes(baseName(path)) ||
      commands.includes(placeholder.slice(2, -1)) ||
      commands.split('\n').some(line => line.startsWith('envsubst') && line.includes('$')) ||
      getOthers().some(namesVariable)
    )
  }
}
