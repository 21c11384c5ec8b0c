/** The user's editor settings. They are untrusted input, so an unexpected value falls back to the default. */
import { type CassandraVersion, parseCassandraVersion } from '../../core/catalog/cassandra-version.ts'
import type { WorkspaceOptions } from '../../core/workspace/workspace-options.ts'
import { isRecord } from './from-lsp.ts'
import type { WorkspaceRoot } from './uri-paths.ts'

export interface EditorSettings {
  /** From `foretell.cassandraRelease`. Not set if the version should be inferred from the files. */
  readonly versionOverride?: CassandraVersion
  readonly codeLenses: boolean
  readonly inlayHints: boolean
}

export interface ClientSettingsByFolder {
  readonly settings: EditorSettings
  /** The settings of the workspace folders that have their own, by URI. */
  readonly folderSettings: ReadonlyMap<string, EditorSettings>
}

export const defaultEditorSettings: EditorSettings = { codeLenses: true, inlayHints: true }

/** Parses the response to `workspace/configuration` for the section `foretell`. */
export function parseEditorSettings(section: unknown): EditorSettings {
  if (!isRecord(section)) return defaultEditorSettings
  const version =
    typeof section.cassandraRelease === 'string' ? parseCassandraVersion(section.cassandraRelease) : undefined
  return {
    ...(version ? { versionOverride: version } : {}),
    codeLenses: isEnabled(section.codeLenses),
    inlayHints: isEnabled(section.inlayHints),
  }
}

function isEnabled(value: unknown): boolean {
  return value !== false && !(isRecord(value) && value.enabled === false)
}

/** Converts the version settings to workspace options, with an override for each folder that has its own settings. */
export function toWorkspaceVersionOptions(
  state: ClientSettingsByFolder & { readonly roots: readonly WorkspaceRoot[] },
): WorkspaceOptions {
  const { versionOverride } = state.settings
  const folderOverrides = state.roots.flatMap(({ uri, prefix }) => {
    const settings = state.folderSettings.get(uri)
    return settings ? [[prefix, settings.versionOverride] as const] : []
  })
  return {
    ...(versionOverride ? { versionOverride } : {}),
    ...(folderOverrides.length > 0 ? { folderVersionOverrides: new Map(folderOverrides) } : {}),
  }
}
