/**
 * Selects the services that run. Compose starts a service under a profile only on request. The request is not in the
 * files unless `COMPOSE_PROFILES` is, so without that variable such a service counts, except for a mere template.
 */
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { ComposeFile } from './compose-files.ts'
import type { ComposeService } from './compose-service.ts'
import { readServiceList } from './service-in-project.ts'

export function selectActiveServices(
  services: readonly ComposeService[],
  { environment }: ComposeFile,
  seedWords: ReadonlySet<string>,
): readonly ComposeService[] {
  const selection = environment.get('COMPOSE_PROFILES')?.text
  const active = selection === undefined || containsPlaceholder(selection) ? undefined : selection.split(/[\s,]+/)
  return services.filter(service => {
    const profiles = listProfiles(service)
    if (profiles.length === 0) return true
    if (active) return active.includes('*') || profiles.some(profile => active.includes(profile))
    return seedWords.has(service.name) || !isTemplate(service, profiles, services)
  })
}

const listProfiles = (service: ComposeService): readonly string[] => readServiceList(service, 'profiles')

/** Checks whether other services extend a service, and none of them asks for one of its profiles. */
function isTemplate(base: ComposeService, profiles: readonly string[], services: readonly ComposeService[]): boolean {
  const ownMappings = base.layers.filter(({ name }) => name === base.name).map(({ mapping }) => mapping)
  const extensions = services.flatMap(service => {
    const index = service === base ? -1 : service.layers.findIndex(({ mapping }) => ownMappings.includes(mapping))
    return index < 0 ? [] : [{ ...service, layers: service.layers.slice(index + 1) }]
  })
  return extensions.length > 0 && !extensions.flatMap(listProfiles).some(profile => profiles.includes(profile))
}
