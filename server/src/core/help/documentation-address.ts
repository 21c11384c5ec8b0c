/** Where the documentation is on the web: one constant, from which every address of a rule's page is made. */

export const repositoryUrl = 'https://github.com/foretell-cassandra/foretell'
export const documentationUrl = `${repositoryUrl}/blob/main/docs`

/** The page of a rule: the anchor is its id as a heading gives it. */
export function getRuleDocsUrl(ruleId: string): string {
  return `${documentationUrl}/rules.md#${ruleId.toLowerCase().replaceAll('/', '')}`
}
