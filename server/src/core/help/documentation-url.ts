/**
 * Locations of the documentation. It is online only if package.json has a `repository`. Otherwise there are only the
 * pages in the package and `foretell explain`.
 */

/** The `repository` of package.json as a string. The build defines it, because the core cannot read files. */
declare const PACKAGE_REPOSITORY: string | undefined

/** Returns the web address of the repository, or undefined if package.json names none and none is `given`. */
export function getRepositoryUrl(given?: string): string | undefined {
  if (given !== undefined) return toWebUrl(given)
  return typeof PACKAGE_REPOSITORY === 'string' ? toWebUrl(PACKAGE_REPOSITORY) : undefined
}

/** Converts npm's notations: `owner/name`, `github:owner/name`, `git@host:owner/name.git` and Git URLs. */
function toWebUrl(repository: string): string | undefined {
  const location = repository.replace(/\/$/, '').replace(/\.git$/, '')
  const shorthand = /^(?:(github|gitlab):)?([\w.-]+\/[\w.-]+)$/.exec(location)
  if (shorthand) return `https://${shorthand[1] ?? 'github'}.com/${shorthand[2]}`
  const [, scheme, address] = /^(?:([a-z+]+):\/\/(?:[^@/]+@)?|git@)(.+)$/.exec(location) ?? []
  if (address === undefined || scheme?.endsWith('file')) return undefined
  if (scheme?.includes('http')) return `${scheme.replace('git+', '')}://${address}`
  // An SSH address may have a port, which the web server does not use, or a colon before the path.
  return `https://${address.replace(/:(?:\d+\/)?/, '/')}`
}

/** Returns the web address of a file or folder in the package, or undefined if there is no repository. */
export function getOnlineUrl(path: string): string | undefined {
  const repositoryUrl = getRepositoryUrl()
  return repositoryUrl === undefined ? undefined : `${repositoryUrl}/blob/HEAD/${path}`
}

export const rulePagesFolder = 'docs/rules'

export const getRuleGroup = (ruleId: string): string => ruleId.slice(0, ruleId.indexOf('/'))

/** A finding about a bug in Foretell has an id like a rule's, but there is no such rule. */
export const isInternalError = (ruleId: string): boolean => getRuleGroup(ruleId) === 'internal'

/** Returns the path of a rule's page in the package. The anchor is the slug of the heading that holds the rule id. */
export function getRuleDocsPath(ruleId: string): string {
  if (isInternalError(ruleId)) return `${rulePagesFolder}/README.md#internal-errors`
  return `${rulePagesFolder}/${getRuleGroup(ruleId)}.md#${ruleId.replaceAll('/', '')}`
}

export function getRuleDocsUrl(ruleId: string): string | undefined {
  return getOnlineUrl(getRuleDocsPath(ruleId))
}

/** Returns the `docs` field of JSON output: the web address of a rule's page, or else its path in the package. */
export function getRuleDocsLocation(ruleId: string): string {
  return getRuleDocsUrl(ruleId) ?? getRuleDocsPath(ruleId)
}

/** Returns the command that prints a rule's page. An internal error has no page, so it gets only its id. */
export function formatExplainCommand(ruleId: string): string {
  return isInternalError(ruleId) ? ruleId : `foretell explain ${ruleId}`
}

/** Formats a Markdown link to a rule's page, or else the command that prints the page. */
export function formatRuleReference(ruleId: string): string {
  const url = getRuleDocsUrl(ruleId)
  return url === undefined ? `\`${formatExplainCommand(ruleId)}\`` : `[${ruleId}](${url})`
}
