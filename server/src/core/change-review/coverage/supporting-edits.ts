/**
 * Lists the edits of files that supply no value to a node, but act on it: Kubernetes objects that select its pod, and
 * Ansible roles that change the network, disks or Java of its host.
 */

import { matchByKeys } from '../../changes/match-by-keys.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { hasFileText, type Snapshot } from '../../workspace/snapshot.ts'
import { controlsNodes } from './controlling-objects.ts'
import { type FileEdit, listFileEdits, outlineYamlFile } from './file-edits.ts'
import { diffOutlines, type OutlinePart } from './outline.ts'
import { type DeploymentContext, isOtherPlay, mentions } from './unrelated-edits.ts'
import { outlineYamlDocuments } from './yaml-outline.ts'

export function listSupportingEdits(
  before: Snapshot,
  after: Snapshot,
  context: DeploymentContext,
): readonly FileEdit[] {
  const accounted = new Set(context.files)
  const listEdited = (snapshot: Snapshot, other: Snapshot) =>
    [...snapshot.parsed.values()].filter(
      ({ kind, file }) => kind === 'unrecognised' && !accounted.has(file) && !hasFileText(other, file),
    )
  const [oldFiles, newFiles] = [listEdited(before, after), listEdited(after, before)]
  const paths = new Set([...oldFiles, ...newFiles].map(({ file }) => file.path))
  const accountedPaths = new Set(context.files.map(({ path }) => path))
  const listManifests = (files: typeof oldFiles) =>
    files.flatMap(({ file }) => (file.text.includes('apiVersion') && !accountedPaths.has(file.path) ? file : []))
  return [
    ...listObjectEdits(listManifests(oldFiles), listManifests(newFiles), context),
    ...[...paths]
      .filter(path => !accountedPaths.has(path) && isRoleOfNodes(path, context))
      .flatMap(path => listFileEdits(before.parsed.get(path), after.parsed.get(path)))
      .filter(isHostTaskEdit),
  ]
}

/** Compares the objects of all files together, so that moving one to another file is not an edit. */
function listObjectEdits(
  oldFiles: readonly SourceFile[],
  newFiles: readonly SourceFile[],
  { nodes }: DeploymentContext,
): readonly FileEdit[] {
  const [before = [], after = []] = [oldFiles, newFiles].map(files =>
    files.flatMap(file => outlineYamlFile(file).parts),
  )
  const keys = new Set([...before, ...after].filter(object => controlsNodes(object, nodes)).map(({ key }) => key))
  const select = (parts: typeof before) => ({ parts: parts.filter(({ key }) => keys.has(key)), isOrdered: false })
  return diffOutlines(select(before), select(after)).map(edit => ({ ...edit, format: 'yaml' }))
}

function isRoleOfNodes(path: string, context: DeploymentContext): boolean {
  const role = /(?:^|\/)roles\/([^/]{1,99})\/tasks\//.exec(path)?.[1]
  if (role === undefined) return false
  return context.files
    .filter(({ path, text }) => /\.ya?ml$/.test(path) && text.includes('role') && mentions(text, role))
    .flatMap(file => outlineYamlFile(file).parts.flatMap(root => root.children?.parts ?? []))
    .some(play => mentions(getSpanText(play.span), role) && !isOtherPlay(play, context))
}

const hostTaskPattern =
  /\b(?:ufw|iptables|firewalld|nftables|filesystem|mount|parted|lvol|lvg|sysctl|pam_limits|reboot|hostname|shell|command|raw|script):|jdk|\bjava\b|cassandra|wireguard/i

function isHostTaskEdit({ path, before }: FileEdit): boolean {
  return [path[1] ?? path[0], before].some(part => part && hostTaskPattern.test(getSpanText(part.span)))
}

/**
 * Lists what the patches of an overlay change in the objects that declare nodes, by comparing the built objects. The
 * files that supply a value to a node are compared line by line instead.
 */
export function listPatchEdits(before: Snapshot, after: Snapshot, { files }: DeploymentContext): readonly FileEdit[] {
  const [oldOverlays, newOverlays] = [before, after].map(({ deployments }) =>
    deployments.flatMap(({ overlays = [] }) => overlays),
  )
  // A patch that replaces a value leaves its key in the manifest.
  const locate = (part: OutlinePart | undefined) => part && { ...part, span: part.scalar?.span ?? part.span }
  const compared = new Set(
    files.flatMap(file => (hasFileText(before, file) && hasFileText(after, file) ? [] : file.path)),
  )

  return matchByKeys(oldOverlays!, newOverlays!, [({ path }) => path])
    .pairs.filter(pair => pair.before.objects !== pair.after.objects)
    .flatMap(pair =>
      diffOutlines(outlineYamlDocuments(pair.before.nodeRoots), outlineYamlDocuments(pair.after.nodeRoots)),
    )
    .map(
      ({ path, before, after }): FileEdit => ({
        format: 'yaml',
        path,
        ...omitUndefined({ before: locate(before), after: locate(after) }),
      }),
    )
    .filter(edit => [edit.before, edit.after].every(part => !part || !compared.has(getOriginPath(part.span))))
}
