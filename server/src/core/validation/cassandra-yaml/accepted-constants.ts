/** Several settings share the enum of access modes, and the startup checks allow each only some of its constants. */

import { findEnumConstants, type ResolvedSettingSchema } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'

export const acceptedAccessModes: { readonly [setting: string]: readonly string[] } = {
  disk_access_mode: ['auto', 'mmap', 'mmap_index_only', 'standard', 'legacy'],
  compaction_read_disk_access_mode: ['auto', 'direct'],
  background_write_disk_access_mode: ['standard', 'direct'],
}

/** Lists the constants of an enum setting with which a node can start. */
export function findAcceptedConstants(
  series: VersionSeries,
  { name, type }: Pick<ResolvedSettingSchema, 'name' | 'type'>,
): readonly string[] | undefined {
  return findEnumConstants(series, type)?.filter(constant => acceptedAccessModes[name]?.includes(constant) ?? true)
}
