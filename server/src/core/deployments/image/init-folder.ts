/** The folder whose scripts the Bitnami image runs on its first start, like the images of PostgreSQL and MySQL. */

import { type InitFolder, listMountedFiles } from './container-mount.ts'
import { hasUnknownEntryPoint, type Startup } from './startup-inputs.ts'

export const initFolderPath = '/docker-entrypoint-initdb.d'

export function readInitFolder(startup: Startup): InitFolder | undefined {
  const { container, image, command } = startup
  const mounts = container.mounts.filter(({ target }) => target.startsWith(initFolderPath))
  if (mounts.length === 0) return undefined
  const builds = (container.buildScripts ?? []).map(({ text }) => text)
  const code = [...command.shellCode, ...(container.hooks ?? []), ...builds]
  const mayReadFolder =
    hasUnknownEntryPoint(startup) ||
    container.hasUnknownFiles ||
    command.unreadScripts.length > 0 ||
    command.scripts.some(script => mounts.some(mount => listMountedFiles(mount).includes(script))) ||
    code.some(({ text }) => text.includes('initdb')) ||
    builds.some(({ text }) => text.includes('entrypoint'))
  return { mounts, isIgnored: image.entryPoint === 'official' && !mayReadFolder }
}
