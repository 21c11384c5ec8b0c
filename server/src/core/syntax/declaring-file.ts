/**
 * Files that may declare nodes, or say what such a declaration leaves open, whatever they are called: compose files,
 * manifests, inventories, variables, templates. Most files of such names have nothing to do with Cassandra or
 * WireGuard; a first look at the text drops them.
 */
import { baseName } from '../source/source-file.ts'
import { isOtherServersConfiguration } from './jvm/recognition.ts'

const byEnding = /\.(?:ya?ml|ini|env|j2|erb|tmpl|tpl|template)$|^(?:\.env(?:\.[\w-]+)?|hosts|inventory)$/i
/** Folders of Ansible whose files need no ending, and often not a word that tells what they are for. */
const ofAnsible = /(?:^|\/)(?:group_vars|host_vars|inventor(?:y|ies)|vars|roles\/[^/]+\/(?:tasks|defaults|vars|meta))\//

/** By its path alone: whether the text is worth a look. */
export function mayDeclareNodes(path: string): boolean {
  return byEnding.test(baseName(path)) || (ofAnsible.test(path) && !/\.(?!\d)\w+$/.test(baseName(path)))
}

/** Bytes that a declaration of nodes has at least one of. */
const telling = /cassandra|scylla|wireguard|\[interface\]|ansible_|\bcreate[ \t]+keyspace\b/i
const ofHosts = /^[ \t-]*hosts[ \t]*:/im
/** Objects of Kubernetes that pods are made with, whatever they speak of. */
const besidePods = /^kind[ \t]*:[ \t]*["']?(?:ConfigMap|Service|StatefulSet|List)\b/m
/** Small files that say what others leave open. */
const alwaysRead =
  /^(?:\.env(?:\.[\w-]+)?|[\w.-]*\.env|(?:hosts|inventory|production|staging)(?:\.\w+)?|vars\.ya?ml|kustomization\.ya?ml)$/i
const largestOfThese = 1_000_000

/** After a look at the text: whether it can have to do with a cluster or a mesh. */
export function hasToDoWithNodes(path: string, text: string): boolean {
  const name = baseName(path)
  const isNamed =
    ofAnsible.test(path) || alwaysRead.test(name) || name.includes('rackdc') || isOtherServersConfiguration(path)
  const isVariables = text.length <= largestOfThese && isNamed
  return (
    isVariables || telling.test(text) || ofHosts.test(text) || (text.length <= largestOfThese && besidePods.test(text))
  )
}
