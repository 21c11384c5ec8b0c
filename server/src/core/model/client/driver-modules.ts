/** The source files that use a driver and no SQL library. A session that is imported from one is for Cassandra. */
import { dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'

/** Returns their paths as an import writes them: without the extension, `/index` or `/__init__`. */
export const listDriverModules = (files: readonly { readonly file: SourceFile }[]): readonly string[] =>
  files.flatMap(({ file }) =>
    findDriverUse(file)?.isOnlyForCassandra ? file.path.replace(/(?:\/index|\/__init__)?\.\w{1,3}$/, '') : [],
  )

/** `importer` is the path of the file that imports `module`. */
export function isDriverModule(driverModules: readonly string[], importer: string, module: string): boolean {
  if (module.startsWith('.')) return driverModules.includes(joinPath(dirName(importer), module))
  // Each service of a repository may have its own `db`, so a plain name must be beside the importer or above it.
  return driverModules.some(
    path =>
      `/${path}`.endsWith(`/${module}`) && (module.includes('/') || importer.startsWith(path.slice(0, -module.length))),
  )
}
