/**
 * File access through the LSP client, for the browser and for virtual workspaces, where only the editor can read files.
 */
import { type Connection, ErrorCodes } from 'vscode-languageserver'
import { isPrivateKeyName } from '../core/source/key-file.ts'
import { describeLimit, type InputLimit, inputLimits } from '../core/source/limits.ts'
import { fileNotFoundError } from '../core/source/source-file.ts'
import { isContentCandidate, isLikelyConfigPath, isSchemaCandidate, shouldReadFile } from '../core/syntax/file-kind.ts'
import { hasInventoryPath } from '../core/syntax/inventory-detection.ts'
import type { FileText, LanguageServerHost } from '../lsp/host.ts'
import {
  type ListFilesParams,
  listFilesRequest,
  type ReadFileParams,
  readFileRequest,
} from '../lsp/protocol/custom-requests.ts'
import { allFilesGlob, excludedFoldersGlob } from '../lsp/protocol/file-globs.ts'
import { canonicalizeUri } from '../lsp/protocol/uri-paths.ts'

export function createClientFileAccess(
  connection: Connection,
): Pick<LanguageServerHost, 'listFiles' | 'readFile' | 'readReferencedFile'> {
  const read = async (uri: string, isNamed: boolean) => {
    const params: ReadFileParams = { uri, isNamed }
    try {
      return parseReadFileResponse(await connection.sendRequest(readFileRequest, params))
    } catch (error) {
      return isUnsupported(error) ? undefined : { text: '', readError: 'the editor could not read it' }
    }
  }
  /** Returns undefined if the editor failed to list the folder. */

  const list = async (folder: string): Promise<readonly string[] | undefined> => {
    const params: ListFilesParams = { folder, include: allFilesGlob, exclude: excludedFoldersGlob }
    try {
      const uris: unknown = await connection.sendRequest(listFilesRequest, params)
      return Array.isArray(uris) ? uris.filter(uri => typeof uri === 'string') : []
    } catch (error) {
      return isUnsupported(error) ? [] : undefined
    }
  }
  /** The first file beyond a limit, and each folder without a list. They are listed, and reading them says why. */

  const readErrors = new Map<string, string>()

  // Each file costs a request to the editor, and often a download.
  const applyLimit = (uris: readonly string[], limit: InputLimit): readonly string[] => {
    for (const uri of uris) readErrors.delete(uri)
    const reason = `the workspace has ${describeLimit(limit)}, so this file and the remaining ones were skipped`
    if (uris.length > limit.max) readErrors.set(uris[limit.max]!, reason)
    return uris.slice(0, limit.max + 1)
  }

  return {
    async listFiles(folder, scope = folder) {
      const toPath = (uri: string) => canonicalizeUri(uri).slice(canonicalizeUri(folder).length + 1)
      const listed = await list(scope)
      if (!listed) {
        // The root of a workspace has no path of its own, so `*` stands for the files.
        readErrors.set(`${scope}/*`, 'the editor could not list its files')
        return [`${scope}/*`]
      }

      // The editor does not tell which files Git ignores.
      const uris = listed.filter(uri => shouldReadFile(toPath(uri)) && !isPrivateKeyName(uri))

      // Two limits, so that source files cannot push out configuration files.
      const configuration = uris.filter(uri => !isContentCandidate(toPath(uri)))
      const candidates = uris.filter(uri => isContentCandidate(toPath(uri)))
      return [
        ...new Set([
          ...(scope === folder ? [] : [scope]),
          ...applyLimit(configuration, inputLimits.editorConfigFiles),
          ...applyLimit(sortCandidates(candidates, folder), inputLimits.editorSourceFiles),
        ]),
      ]
    },

    async readFile(uri, folder) {
      const readError = readErrors.get(uri)
      if (readError !== undefined) return { text: '', readError }
      const contents = await read(uri, false)
      return contents?.readError === undefined || isLikelyConfigPath(uri.slice(folder.length)) ? contents : undefined
    },

    async readReferencedFile(uri) {
      // A client cannot tell where the repository ends.
      if (uri.includes('/../')) return { text: '', readError: 'it is outside the workspace' }
      return (await read(uri, true)) ?? { text: '', readError: fileNotFoundError }
    },
  }
}

/** An editor that does not know the request has only its open documents analyzed. */
const isUnsupported = (error: unknown): boolean =>
  (error as { code?: number } | null)?.code === ErrorCodes.MethodNotFound

/** A client responds with the text, or with an object if the file is not plain UTF-8 or cannot be read. */
function parseReadFileResponse(response: unknown): FileText | undefined {
  if (typeof response === 'string') return { text: response }
  return typeof (response as Partial<FileText> | null)?.text === 'string' ? (response as FileText) : undefined
}

const likelySchemaPathPattern = /cassandra|scylla|cql|schema|keyspace|nodetool|migrat|database|\bdb\b/i

function sortCandidates(uris: readonly string[], folder: string): readonly string[] {
  const isLikely = (uri: string): boolean => {
    const path = uri.slice(folder.length)
    return likelySchemaPathPattern.test(path) || (hasInventoryPath(path) && !isSchemaCandidate(path))
  }
  return [...uris.filter(isLikely), ...uris.filter(uri => !isLikely(uri))]
}
