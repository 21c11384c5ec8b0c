/** Chooses where the links from diagnostics and rule ids lead, so that a client never gets a link it cannot open. */
import type { RuleUrlResolver } from '../../core/editor/document-links.ts'
import { getRuleDocsPath, getRuleDocsUrl, isInternalError } from '../../core/help/documentation-url.ts'
import type { LanguageServerHost } from '../host.ts'
import type { InitializationOptions } from '../protocol/custom-requests.ts'

/**
 * Links to the repository if there is one. Otherwise a client that serves the pages itself gets its own scheme, and any
 * other client gets the page in the installed package.
 */
export function createRuleUrlResolver(
  { rulePageScheme }: InitializationOptions,
  host: LanguageServerHost,
): RuleUrlResolver {
  const resolveLocally = (ruleId: string) => {
    if (rulePageScheme === undefined) return findPageUri(host, ruleId)
    return isInternalError(ruleId) ? undefined : `${rulePageScheme}:/${ruleId}.md`
  }
  const urls = new Map<string, string | undefined>()
  return ruleId => {
    if (!urls.has(ruleId)) urls.set(ruleId, getRuleDocsUrl(ruleId) ?? resolveLocally(ruleId))
    return urls.get(ruleId)
  }
}

function findPageUri(host: LanguageServerHost, ruleId: string): string | undefined {
  const [path = '', anchor] = getRuleDocsPath(ruleId).split('#')
  const uri = host.findPackageFile?.(path)
  return uri === undefined ? undefined : `${uri}#${anchor}`
}
