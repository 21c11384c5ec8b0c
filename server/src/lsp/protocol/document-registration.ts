/**
 * Tells the extension in which files to offer which features. Names cannot decide that: a manifest can have any name,
 * and `cassandra.ts` or `nginx.conf` belongs to another language.
 *
 * An editor merges hovers, lenses and fixes with those of other extensions, so every file that is read gets them. A
 * second formatter or outline would get in the way, so those are offered only where Foretell has one to give.
 */
import { type Registration, type ServerCapabilities, TextDocumentSyncKind } from 'vscode-languageserver'
import { baseName, pastedFileName, type SourceFile } from '../../core/source/source-file.ts'
import { matchesStarPattern } from '../../core/strings/wildcards.ts'
import { type FileKind, isIrrelevantFile } from '../../core/syntax/file-kind.ts'
import type { ParsedFile } from '../../core/syntax/parsed-file.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { documentNamePatterns } from './file-globs.ts'
import { canonicalizeUri } from './uri-paths.ts'

export interface DocumentRegistrar {
  /** The capabilities to announce, which apply to every file that the extension selects by its name. */
  readonly capabilities: ServerCapabilities
  /** Returns the registrations for the files that earlier snapshots did not have. */
  register(snapshot: Snapshot, toUri: (path: string) => string | undefined): Registration[]
}

interface DocumentFilter {
  readonly scheme: string
  readonly pattern?: string
  readonly language?: string
}

const formatted: readonly FileKind[] = ['cql', 'wireguard', 'rackdc', 'topology']
const structured: readonly FileKind[] = [
  ...formatted,
  'cassandra-yaml',
  'foretell-yaml',
  'jvm-options',
  'cassandra-env',
]

const isOfKind =
  (...kinds: readonly FileKind[]) =>
  ({ kind }: ParsedFile): boolean =>
    kinds.includes(kind)

/** Compose files have no kind, but they name datacenters and hosts. */
const hasNames = ({ kind, file }: ParsedFile): boolean =>
  structured.includes(kind) ||
  kind === 'client-config' ||
  (['.yml', '.yaml'].some(suffix => file.path.endsWith(suffix)) && isSelectedByClient(file) && !isIrrelevantFile(file))

/** The features that displace those of another extension: the method, its capability, and the files that get it. */
const exclusiveFeatures: readonly (readonly [string, keyof ServerCapabilities, (parsed: ParsedFile) => boolean])[] = [
  ['formatting', 'documentFormattingProvider', isOfKind(...formatted)],
  ['rangeFormatting', 'documentRangeFormattingProvider', isOfKind(...formatted)],
  ['onTypeFormatting', 'documentOnTypeFormattingProvider', isOfKind('cql')],
  ['linkedEditingRange', 'linkedEditingRangeProvider', isOfKind('cql')],
  ['semanticTokens', 'semanticTokensProvider', isOfKind(...structured, 'saved-output')],
  ['foldingRange', 'foldingRangeProvider', isOfKind(...structured)],
  ['documentSymbol', 'documentSymbolProvider', isOfKind(...structured)],
  ['documentHighlight', 'documentHighlightProvider', hasNames],
  ['rename', 'renameProvider', hasNames],
]

/** A file stays registered, so that it is still synchronized while an edit makes it unrecognizable. */
export function createDocumentRegistrar(capabilities: ServerCapabilities): DocumentRegistrar {
  const registerMerged = createFeatureRegistrar({
    didOpen: true,
    didChange: { syncKind: TextDocumentSyncKind.Incremental },
    didSave: true,
    didClose: true,
    hover: capabilities.hoverProvider,
    completion: capabilities.completionProvider,
    codeLens: capabilities.codeLensProvider,
    codeAction: capabilities.codeActionProvider,
    definition: capabilities.definitionProvider,
    references: capabilities.referencesProvider,
    inlayHint: capabilities.inlayHintProvider,
  })

  const exclusive = exclusiveFeatures.map(([method, capability, appliesTo]) => ({
    appliesTo,
    register: createFeatureRegistrar({ [method]: capabilities[capability] }),
  }))

  const seen = new WeakSet<ParsedFile>()
  return {
    capabilities: Object.fromEntries(
      Object.entries(capabilities).filter(([name]) => !exclusiveFeatures.some(([, other]) => other === name)),
    ),
    register(snapshot, toUri) {
      const added = [...snapshot.parsed.values()].flatMap(parsed => {
        const uri = seen.has(parsed) ? undefined : toUri(parsed.file.path)
        seen.add(parsed)
        return uri === undefined ? [] : { parsed, uri, filter: toExclusiveFilter(parsed, uri) }
      })

      const unselected = added.filter(({ parsed, uri }) => !isSelectedByClient(parsed.file) && !isUntitled(uri))
      return [
        ...registerMerged(unselected.map(({ uri }) => toPathFilter(uri))),
        ...exclusive.flatMap(({ appliesTo, register }) =>
          register(added.flatMap(({ parsed, filter }) => (appliesTo(parsed) ? filter : []))),
        ),
      ]
    },
  }
}

function createFeatureRegistrar(
  optionsByMethod: Readonly<Record<string, unknown>>,
): (filters: readonly DocumentFilter[]) => Registration[] {
  const registered = new Set<string>()
  return filters => {
    const documentSelector = filters.filter(filter => {
      // A file that matched two filters would have two formatters.
      const key = `${filter.scheme} ${filter.pattern ?? filter.language}`
      return !registered.has(key) && registered.add(key)
    })
    return (documentSelector.length === 0 ? [] : Object.entries(optionsByMethod)).map(([method, options]) => ({
      id: `foretell.${method}.${registered.size}`,
      method: `textDocument/${method}`,
      registerOptions: { ...(typeof options === 'object' ? options : {}), documentSelector },
    }))
  }
}

const hasSelectedName = (path: string): boolean =>
  documentNamePatterns.some(pattern => matchesStarPattern(pattern, baseName(path)))

/** The extension also selects the language `wireguard`, which a file gets from its first line, and pasted output. */
const isSelectedByClient = ({ path, text }: SourceFile): boolean =>
  baseName(path) === pastedFileName || hasSelectedName(path) || text.startsWith('[Interface]')

const isUntitled = (uri: string): boolean => uri.startsWith('untitled:')

/** A thousand hosts have the same few file names, so a typical name is registered once for all folders. */
function toExclusiveFilter({ kind, file }: ParsedFile, uri: string): DocumentFilter {
  const { scheme, pattern } = toPathFilter(uri)
  if (isUntitled(uri)) return { scheme, language: kind === 'cassandra-yaml' ? 'yaml' : kind }
  if (baseName(file.path) === pastedFileName) return { scheme }
  // CQL in a `.sql` file is left to the SQL extension, until the user changes the language.
  if (kind === 'cql' && (file.path.endsWith('.sql') || !hasSelectedName(file.path)))
    return { scheme, pattern, language: kind }
  return { scheme, pattern: hasSelectedName(file.path) ? `**/${baseName(pattern)}` : pattern }
}

function toPathFilter(uri: string): { readonly scheme: string; readonly pattern: string } {
  const path = canonicalizeUri(uri).replace(/^[^/]*\/\/[^/]*(?:\/[a-z]:)?/, '')
  // `?` matches any one character, and so stands in for those that are special in a glob.
  return { scheme: uri.slice(0, uri.indexOf(':')), pattern: `**${path.replace(/[*{}[\]]/g, '?')}` }
}
