/** The few settings that a user has in the editor. Foreign data: anything unexpected means the default. */
import { parseRelease, type Release } from '../core/catalog/release.ts'
import type { WorkspaceOptions } from '../core/workspace/workspace-options.ts'
import { isRecord } from './from-lsp.ts'
import type { Root } from './uri-paths.ts'

export interface ClientSettings {
  /** `foretell.cassandraRelease`: missing when it is to be found from the files. */
  readonly statedRelease?: Release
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
export function readSettings(section: unknown): ClientSettings {
  if (!isRecord(section)) return defaultSettings
  const release = typeof section.cassandraRelease === 'string' ? parseRelease(section.cassandraRelease) : undefined
  return {
    ...(release ? { statedRelease: release } : {}),
    codeLenses: enabled(section.codeLenses),
    inlayHints: enabled(section.inlayHints),
  }
}

function enabled(value: unknown): boolean {
  return value !== false && !(isRecord(value) && value.enabled === false)
}

/** What the settings say of the release, for the paths of the workspace. */
export function releaseOptions(said: SettingsByFolder & { readonly roots: readonly Root[] }): WorkspaceOptions {
  const { statedRelease } = said.settings
  const own = said.roots.flatMap(({ uri, prefix }) => {
    const ofFolder = said.folderSettings.get(uri)
    return ofFolder ? [[prefix, ofFolder.statedRelease] as const] : []
  })
  return { ...(statedRelease ? { statedRelease } : {}), ...(own.length > 0 ? { statedReleases: new Map(own) } : {}) }
}
