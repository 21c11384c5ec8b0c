/**
 * Cheap tests for files that may declare nodes or supply values for such declarations, whatever their names are:
 * Compose files, manifests, inventories, variable files and templates.
 *
 * Most files with a matching path have nothing to do with Cassandra or WireGuard, and a quick search of their text
 * excludes them. A file that another one names is read in any case (see `named-files.ts`).
 */

import { isForDevelopers, isStageWord } from '../source/environments.ts'
import { baseName, dirName } from '../source/source-file.ts'
import { isOtherJvmServerConfig } from './jvm/detection.ts'

const candidateNamePattern =
  /\.(?:ya?ml|ini|env|j2|erb|tmpl|tpl|template)$|^(?:\.env(?:\.[\w-]+)?|hosts|inventory|ansible\.cfg|kustomization|vagrantfile)$/i
/** Ansible directories whose files need no extension and often contain no keyword that identifies them. */
const ansibleDirectoryPattern =
  /(?:^|\/)(?:group_vars|host_vars|inventor(?:y|ies)|vars|roles\/[^/]+\/(?:tasks|defaults|vars|meta))\//

/** Returns whether a file's text is worth searching, based on its path alone. */
export function mayDeclareNodes(path: string): boolean {
  return (
    candidateNamePattern.test(baseName(path)) ||
    (ansibleDirectoryPattern.test(path) && !/\.(?!\d|json$)\w+$/.test(baseName(path)))
  )
}

/** A file that declares nodes contains at least one of these keywords. */
const keywordPattern =
  /cassandra|scylla|datastax|k8ssandra|elassandra|cqlsh|nodetool|reaper|spring[._]profiles|wireguard|\[interface\]|ansible_|seedCount|endpointSnitch|\bcreate[ \t]+keyspace\b/i
const hostsKeyPattern = /^[ \t-]*(?:hosts|(?:ansible\.builtin\.)?import_playbook)[ \t]*:/im
/** Kubernetes objects that pods are built from or controlled by, even if they contain none of the keywords. */
const podResourcePattern =
  /^kind[ \t]*:[ \t]*["']?(?:ConfigMap|Service|StatefulSet|Deployment|List|HorizontalPodAutoscaler|ScaledObject|NetworkPolicy|PodDisruptionBudget|Application|HelmRelease|HelmRepository|OCIRepository)\b/m
/** The names of small files that supply values to other files. */
const variableFilePattern =
  /^(?:\.env(?:\.[\w-]+)?|[\w.-]*\.env|(?:hosts|inventory)(?:\.\w+)?|vars\.ya?ml|kustomization(?:\.ya?ml)?|ansible\.cfg|vagrantfile)$/i

/** An inventory or its variables, such as `staging.yml`. A file such as `ci.yml` is more often a pipeline. */
const isNamedAfterStage = (name: string): boolean =>
  isStageWord(name.toLowerCase().split('.', 1)[0]!) && !isForDevelopers(name)

/** Returns whether a file is named like a chart or like Helm values. An overlay need not mention Cassandra. */
export const isHelmFileName = (path: string): boolean =>
  /^(?:Chart|requirements)\.yaml$/.test(baseName(path)) ||
  (/\.ya?ml$/.test(path) &&
    (baseName(path).includes('values') || /^(?:values|envs?|environments)$/.test(baseName(dirName(path)))))

/** Returns whether a YAML text has a top-level key of a Compose file. An override need not mention Cassandra. */
export const hasComposeStructure = (text: string): boolean => /^["']?(?:services|include)["']?[ \t]*:/m.test(text)

/** Returns whether a YAML text configures one of Ansible's inventory plugins. */
export const hasInventoryPluginKey = (text: string): boolean =>
  /^plugin:[ \t]*["']?(?:\w+\.\w+\.\w+|aws_ec2|azure_rm|gcp_compute|openstack|hcloud|constructed)\b/m.test(text)

/** Returns whether a file may concern a cluster or a mesh, based on its path and text. */
export function mayConcernClusterOrMesh(path: string, text: string): boolean {
  const name = baseName(path)
  const hasKnownPath =
    ansibleDirectoryPattern.test(path) ||
    /(?:^|\/)(?:tasks|defaults|meta)\/[^/]+\.ya?ml$/.test(path) ||
    variableFilePattern.test(name) ||
    isNamedAfterStage(name) ||
    name.includes('rackdc') ||
    isHelmFileName(path) ||
    isOtherJvmServerConfig(path)
  return (
    hasKnownPath ||
    keywordPattern.test(text) ||
    hostsKeyPattern.test(text) ||
    podResourcePattern.test(text) ||
    hasComposeStructure(text) ||
    hasInventoryPluginKey(text)
  )
}
