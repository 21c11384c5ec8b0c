/**
 * Handler for `foretell/migrateToRelease`, which computes the edits that migrate the workspace to another Cassandra
 * version.
 */

import { parseCassandraVersion } from '../../core/catalog/cassandra-version.ts'
import { allVersionSeries } from '../../core/catalog/versions/version-series.ts'
import { formatMessage } from '../../core/findings/finding.ts'
import { computeVersionMigration, renderMigrationReport } from '../../core/refactorings/version-migration.ts'
import { offsetToPosition } from '../../core/source/line-index.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { toWorkspaceEdit } from '../edits/compute-edit.ts'
import type { MigrateResponse } from '../protocol/custom-requests.ts'
import type { UriResolver } from '../protocol/to-lsp.ts'

export const failedMigrateResponse: MigrateResponse = {
  problem: 'The migration failed. See the Foretell log for details.',
  release: '',
  findings: 0,
  settled: 0,
  files: 0,
  left: { count: 0, first: [] },
  markdown: '',
}

export function handleMigrate(
  snapshot: Snapshot,
  requestedVersion: string,
  today: string,
  toUri: UriResolver,
): MigrateResponse {
  const version = parseCassandraVersion(requestedVersion)
  if (!version)
    return {
      ...failedMigrateResponse,
      problem: `Unknown Cassandra version "${requestedVersion}". Choose from: ${allVersionSeries.join(', ')}`,
    }

  const migration = computeVersionMigration(snapshot, version, today)
  const edit = migration.edits.length > 0 ? toWorkspaceEdit(migration.edits, toUri) : undefined
  return {
    release: version.series,
    findings: migration.findingCount,
    settled: migration.fixedCount,
    files: migration.files,
    ...(edit ? { edit } : {}),
    left: {
      count: migration.remaining.length,
      first: migration.remaining
        .slice(0, 3)
        .map(
          finding =>
            `${finding.span.file.path}:${offsetToPosition(finding.span.file, finding.span.start).line + 1}: ${formatMessage(finding, 'editor')}`,
        ),
    },
    markdown: renderMigrationReport(migration),
  }
}
