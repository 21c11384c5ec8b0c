/**
 * Files that may declare nodes, or say what such a declaration leaves open, whatever they are called: compose files,
 * manifests, inventories, variables, templates. Most files of such names have nothing to do with Cassandra or
 * WireGuard; a first look at the text drops them.
 */
import { baseName } from '../source/source-file.ts'
import { isOtherServerConfig } from './jvm/recognition.ts'

const candidateNamePattern = /\.(?:ya?ml|ini|env|j2|erb|tmpl|tpl|template)$|^(?:\.env(?:\.[\w-]+)?|hosts|inventory)$/i
/** Folders of Ansible whose files need no ending, and often not a word that tells what they are for. */
const ansibleDirectoryPattern =
  /(?:^|\/)(?:group_vars|host_vars|inventor(?:y|ies)|vars|roles\/[^/]+\/(?:tasks|defaults|vars|meta))\//

/** By its path alone: whether the text is worth a look. */
export function mayDeclareNodes(path: string): boolean {
  return (
    candidateNamePattern.test(baseName(path)) ||
    (ansibleDirectoryPattern.test(path) && !/\.(?!\d)\w+$/.test(baseName(path)))
  )
}

/** Bytes that a declaration of nodes has at least one of. */
const keywordPattern = /cassandra|scylla|wireguard|\[interface\]|ansible_|\bcreate[ \t]+keyspace\b/i
const hostsKeyPattern = /^[ \t-]*hosts[ \t]*:/im
/** Objects of Kubernetes that pods are made with, whatever they speak of. */
const podResourcePattern = /^kind[ \t]*:[ \t]*["']?(?:ConfigMap|Service|StatefulSet|List)\b/m
/** Small files that say what others leave open. */
const variableFilePattern =
  /^(?:\.env(?:\.[\w-]+)?|[\w.-]*\.env|(?:hosts|inventory|production|staging)(?:\.\w+)?|vars\.ya?ml|kustomization\.ya?ml)$/i
const maxSupportFileLength = 1_000_000

/** After a look at the text: whether it can have to do with a cluster or a mesh. */
export function mayConcernNodes(path: string, text: string): boolean {
  const name = baseName(path)
  const hasKnownPath =
    ansibleDirectoryPattern.test(path) ||
    variableFilePattern.test(name) ||
    name.includes('rackdc') ||
    isOtherServerConfig(path)
  const isVariableFile = text.length <= maxSupportFileLength && hasKnownPath
  return (
    isVariableFile ||
    keywordPattern.test(text) ||
    hostsKeyPattern.test(text) ||
    (text.length <= maxSupportFileLength && podResourcePattern.test(text))
  )
}
