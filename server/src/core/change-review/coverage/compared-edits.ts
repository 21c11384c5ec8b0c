/**
 * Finds the edits of a node's files that `core/changes` compares by value. Such an edit is either a listed change, or
 * proven to have no effect, like a setting that is added with its default.
 */

import { lazy, memoizeWithKey } from '../../cache/memoize.ts'
import { listChangedInterfaces, matchInterfaces, matchStandaloneInterfaces } from '../../changes/changed-interfaces.ts'
import type { ModelComparison } from '../../changes/comparison.ts'
import { type BeforeAfter, matchByKeys } from '../../changes/match-by-keys.ts'
import { getHeap } from '../../model/node/heap.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { type FileEdit, listFileEdits } from './file-edits.ts'
import { listComparedNetworkEdits } from './network-config-edits.ts'

/** After an edit, the files of the other clusters are compared with the same base again. */
const compareFiles = memoizeWithKey(listFileEdits, (before, after) => [before!, after])

export interface ComparedEdits {
  readonly edits: readonly FileEdit[]
  /** Checks that a file of a node in both revisions has no other edit. */
  isWhole(file: SourceFile): boolean
}

export function listComparedEdits(comparison: ModelComparison): ComparedEdits {
  const { clusters, templates } = comparison
  const seen = new Map<ParsedFile, ParsedFile>()
  /** Files that several nodes share are compared once. */
  const listEdits = (before: ParsedFile | undefined, after: ParsedFile | undefined) => {
    if (!before || !after || seen.get(before) === after) return []
    seen.set(before, after)
    return compareFiles(before, after).filter(edit => !listTexts(edit).some(isTemplateLogic))
  }

  // Until the snitch changes, a new cassandra-rackdc.properties has no effect.
  const listLocationEdits = ({ before, after }: BeforeAfter<Node>) =>
    after.rackdc && !before.rackdc ? compareFiles(undefined, after.rackdc) : listEdits(before.rackdc, after.rackdc)

  const nodeEdits = [...clusters.flatMap(({ nodes }) => nodes), ...templates].flatMap(pair => {
    const { before, after } = pair
    const optionFiles = matchByKeys(before.jvmOptions, after.jvmOptions, [({ file }) => baseName(file.path)]).pairs
    return [
      ...(before.yaml?.root && after.yaml?.root ? listEdits(before.yaml, after.yaml) : []),
      ...listLocationEdits(pair).filter(edit => isKnownLocation(edit, pair)),
      ...optionFiles
        .filter(files => files.after.audience === 'server')
        .flatMap(files => listEdits(files.before, files.after))
        .filter(edit => listTexts(edit).every(text => text.startsWith('-'))),
      ...listEdits(before.environmentScript, after.environmentScript).filter(edit => isJvmOption(edit, pair)),
    ]
  })

  const interfaceEdits = [...clusters.map(matchInterfaces), matchStandaloneInterfaces(comparison)]
    .flatMap(listChangedInterfaces)
    .flatMap(({ before, after }) =>
      before.file.managed || after.file.managed
        ? listComparedNetworkEdits({ before, after })
        : listEdits(before.file, after.file).filter(edit =>
            isComparedWireGuardLine(edit, before.publicKey !== after.publicKey),
          ),
    )

  const edits = [...nodeEdits, ...interfaceEdits]
  const getOpenFiles = lazy(() => listOpenFiles(comparison, new Set(edits)))
  return { edits, isWhole: file => !getOpenFiles().has(file) }
}

/** Lists the files that have an edit which was not compared, or that a node has in only one revision. */
function listOpenFiles({ clusters }: ModelComparison, compared: ReadonlySet<FileEdit>): ReadonlySet<SourceFile> {
  const listFiles = ({
    yaml,
    rackdc,
    topology,
    environmentScript,
    jvmOptions,
    wireguard,
  }: Node): readonly ParsedFile[] =>
    [yaml, rackdc, topology, environmentScript, ...jvmOptions, ...wireguard].filter(parsed => parsed !== undefined)

  const open = clusters
    .flatMap(({ nodes }) => nodes)
    .flatMap(({ before, after }) => {
      const { pairs, added, removed } = matchByKeys(listFiles(before), listFiles(after), [
        ({ file }) => baseName(file.path),
      ])
      const edited = pairs.filter(pair => !compareFiles(pair.before, pair.after).every(edit => compared.has(edit)))
      return [...added, ...removed, ...edited.flatMap(pair => [pair.before, pair.after])]
    })
  return new Set(open.map(({ file }) => file))
}

const listTexts = ({ before, after }: FileEdit): readonly string[] =>
  [before, after].flatMap(part => (part ? getSpanText(part.span) : []))

/** A condition, a loop or an expression that stands for whole lines can change any setting. */
const isTemplateLogic = (text: string): boolean => /[{<]%(?!=)/.test(text) || /^(?:\{\{|\$\{|<%)/.test(text)

function isKnownLocation({ path }: FileEdit, { before, after }: BeforeAfter<Node>): boolean {
  const { key } = path.at(-1)!
  const field = key === 'dc' || key === 'dc_suffix' ? 'datacenter' : key
  if (field !== 'datacenter' && field !== 'rack') return false
  return [before, after].every(({ location }) => location[field].kind === 'known')
}

/** Returns whether a line of cassandra-env.sh only sets flags or the heap size, on both sides. */
function isJvmOption(edit: FileEdit, nodes: BeforeAfter<Node>): boolean {
  return (['before', 'after'] as const).every(side => {
    const part = edit[side]
    if (!part) return true
    const { flags } = getJvmFacts(nodes[side])
    const { maxBytes } = getHeap(nodes[side])
    const spans = [...flags.map(({ span }) => span), maxBytes.kind === 'known' ? maxBytes.span : undefined]
    const { file, start, end } = part.span
    return spans.some(span => span?.file === file && start <= span.start && span.start < end)
  })
}

/** The model holds no secrets, so a new preshared key is not seen, and a private key is seen only by its public key. */
function isComparedWireGuardLine({ path, before, after }: FileEdit, hasNewPublicKey: boolean): boolean {
  const key = path.at(-1)!.key.toLowerCase()
  if (key === 'presharedkey') return !before || !after
  if (key === 'privatekey') return hasNewPublicKey
  return !(key === 'peer' && /PublicKey[ \t]*=[ \t]*[{$<]/i.test(getSpanText(path.at(-1)!.span)))
}
