/**
 * File access through the LSP client, for the browser and for virtual workspaces, where only the editor can read files.
 */
import type { Connection } from 'vscode-languageserver'
import { fileNotFoundError } from '../core/source/source-file.ts'
import { type ListFilesParams, listFilesRequest, type ReadFileParams, readFileRequest } from '../lsp/custom-requests.ts'
import { configFilesGlob, excludedFoldersGlob, schemaCandidatesGlob } from '../lsp/file-globs.ts'
import type { FileText, LanguageServerHost } from '../lsp/host.ts'

export function createClientFileAccess(
  connection: Connection,
): Pick<LanguageServerHost, 'listFiles' | 'readFile' | 'readReferencedFile'> {
  const read = async (uri: string, isNamed: boolean) => {
    const params: ReadFileParams = { uri, isNamed }
    try {
      return parseReadFileResponse(await connection.sendRequest(readFileRequest, params))
    } catch {
      return undefined
    }
  }
  const list = async (folder: string, include: string): Promise<readonly string[]> => {
    const params: ListFilesParams = { folder, include, exclude: excludedFoldersGlob }
    try {
      const uris: unknown = await connection.sendRequest(listFilesRequest, params)
      return Array.isArray(uris) ? uris.filter(uri => typeof uri === 'string') : []
    } catch {
      return []
    }
  }
  return {
    async listFiles(folder, scope = folder) {
      // Two requests, so that source files cannot push configuration files over the client's limit.
      const [configuration, candidates] = await Promise.all([
        list(scope, configFilesGlob),
        list(scope, schemaCandidatesGlob),
      ])
      return [
        ...new Set([...(scope === folder ? [] : [scope]), ...configuration, ...chooseCandidates(candidates, folder)]),
      ]
    },
    readFile: uri => read(uri, false),
    // A path that foretell.yaml references is below its folder, whichever client is used.
    readReferencedFile: async uri => (await read(uri, true)) ?? { text: '', readError: fileNotFoundError },
  }
}

/** A client responds with the text, or with an object if the file is not plain UTF-8 or cannot be read. */
function parseReadFileResponse(response: unknown): FileText | undefined {
  if (typeof response === 'string') return { text: response }
  return typeof (response as Partial<FileText> | null)?.text === 'string' ? (response as FileText) : undefined
}

/** Each file costs a request to the editor, and often a download. */
const maxCandidates = 1000
const likelySchemaPathPattern = /cassandra|scylla|cql|schema|keyspace|migrat|database|\bdb\b/i

function chooseCandidates(uris: readonly string[], folder: string): readonly string[] {
  const isLikely = (uri: string) => likelySchemaPathPattern.test(uri.slice(folder.length))
  return [...uris.filter(isLikely), ...uris.filter(uri => !isLikely(uri))].slice(0, maxCandidates)
}
