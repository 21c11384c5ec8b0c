/** Selects the files that the readers search for declarations. */
import { memoize } from '../cache/memoize.ts'
import { listTextPieces } from '../source/file-interner.ts'
import type { SourceFile } from '../source/source-file.ts'

/** No manifest, compose file, chart or playbook has `seed_provider` as a top-level key. */
const isNodeConfiguration = memoize(
  (file: SourceFile): boolean =>
    file.path.endsWith('cassandra.yaml') && listTextPieces(file).some(piece => /^seed_provider:/m.test(piece)),
)

/**
 * Lists all files except the nodes' own cassandra.yaml files, which hold most of the text of a large workspace.
 * A reader can still open one that a declaration names.
 */
export const listDeclarationCandidates = memoize((byPath: ReadonlyMap<string, SourceFile>): readonly SourceFile[] =>
  [...byPath.values()].filter(file => !isNodeConfiguration(file)),
)
