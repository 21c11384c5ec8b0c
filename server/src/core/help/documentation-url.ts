/** URLs of the online documentation. The URL of every rule is derived from one constant. */

export const repositoryUrl = 'https://github.com/foretell-cassandra/foretell'
export const documentationUrl = `${repositoryUrl}/blob/main/docs`

/** Returns the URL of a rule's documentation. The anchor is the slug of the heading that holds the rule id. */
export function getRuleDocsUrl(ruleId: string): string {
  return `${documentationUrl}/rules.md#${ruleId.toLowerCase().replaceAll('/', '')}`
}
