/** The few settings that a user has in the editor. Foreign data: anything unexpected means the default. */
import { type CassandraVersion, parseVersion } from '../core/catalog/release.ts'
import type { WorkspaceOptions } from '../core/workspace/workspace-options.ts'
import { isRecord } from './from-lsp.ts'
import type { WorkspaceRoot } from './uri-paths.ts'

export interface ClientSettings {
  /** `foretell.cassandraRelease`: missing when it is to be found from the files. */
  readonly versionOverride?: CassandraVersion
  readonly codeLenses: boolean
  readonly inlayHints: boolean
}

export interface SettingsByFolder {
  readonly settings: ClientSettings
  /** Of folders that have their own: by address. */
  readonly folderSettings: ReadonlyMap<string, ClientSettings>
}

export const defaultSettings: ClientSettings = { codeLenses: true, inlayHints: true }

/** Reads the answer to `workspace/configuration` for the section `foretell`. */
export function parseSettings(section: unknown): ClientSettings {
  if (!isRecord(section)) return defaultSettings
  const version = typeof section.cassandraRelease === 'string' ? parseVersion(section.cassandraRelease) : undefined
  return {
    ...(version ? { versionOverride: version } : {}),
    codeLenses: isEnabled(section.codeLenses),
    inlayHints: isEnabled(section.inlayHints),
  }
}

function isEnabled(value: unknown): boolean {
  return value !== false && !(isRecord(value) && value.enabled === false)
}

/** What the settings say of the release, for the paths of the workspace. */
export function toVersionOptions(
  state: SettingsByFolder & { readonly roots: readonly WorkspaceRoot[] },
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
