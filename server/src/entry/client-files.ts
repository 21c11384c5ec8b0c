/** Files through the client: for the browser and for virtual workspaces, where only the editor can read. */
import type { Connection } from 'vscode-languageserver'
import { whyNotThere } from '../core/source/source-file.ts'
import { type ListFilesParams, listFilesRequest, type ReadFileParams, readFileRequest } from '../lsp/custom-requests.ts'
import type { Host } from '../lsp/host.ts'
import { interestingFiles, schemaCandidateFiles, uninterestingFolders } from '../lsp/interesting-files.ts'

export function clientFiles(connection: Connection): Pick<Host, 'listFiles' | 'readFile' | 'readNamed'> {
  const read = async (uri: string, isNamed: boolean) => {
    const params: ReadFileParams = { uri, isNamed }
    try {
      const text: unknown = await connection.sendRequest(readFileRequest, params)
      return typeof text === 'string' ? { text } : undefined
    } catch {
      return undefined
    }
  }
  const list = async (folder: string, include: string): Promise<readonly string[]> => {
    const params: ListFilesParams = { folder, include, exclude: uninterestingFolders }
    try {
      const uris: unknown = await connection.sendRequest(listFilesRequest, params)
      return Array.isArray(uris) ? uris.filter(uri => typeof uri === 'string') : []
    } catch {
      return []
    }
  }
  return {
    async listFiles(folder, at = folder) {
      // Two requests, so that source files cannot push configuration over the client's limit.
      const [configuration, candidates] = await Promise.all([
        list(at, interestingFiles),
        list(at, schemaCandidateFiles),
      ])
      return [...new Set([...(at === folder ? [] : [at]), ...configuration, ...chooseCandidates(candidates, folder)])]
    },
    readFile: uri => read(uri, false),
    // What foretell.yaml names lies below it, whatever the client is.
    readNamed: async uri => (await read(uri, true)) ?? { text: '', unread: whyNotThere },
  }
}

/** Each file is a request to the editor, and often a download. */
const maxCandidates = 1000
const likelySchemaPath = /cassandra|scylla|cql|schema|keyspace|migrat|database|\bdb\b/i

function chooseCandidates(uris: readonly string[], folder: string): readonly string[] {
  const isLikely = (uri: string) => likelySchemaPath.test(uri.slice(folder.length))
  return [...uris.filter(isLikely), ...uris.filter(uri => !isLikely(uri))].slice(0, maxCandidates)
}
