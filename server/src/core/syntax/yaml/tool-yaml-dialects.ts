/** How the YAML parsers of the supported tools differ. `npm run conformance -- deployments yaml` compares with them. */

export interface YamlDialect {
  /** Otherwise, a key may occur only once in a mapping. */
  readonly allowsDuplicateKeys: boolean
  readonly allowsSeveralDocuments: boolean
  /** go-yaml accepts `\'` in double quotes. */
  readonly allowsEscapedApostrophe: boolean
  /** go-yaml skips tabs in the comments and blank lines that follow a comment. */
  readonly allowsTabsAfterComments: boolean
  /** In go-yaml v2, `<<` overrides the keys that stand before it. */
  readonly mergeOverridesEarlierKeys: boolean
  /** The tags that are accepted in addition to the standard ones. If undefined, any tag is accepted. */
  readonly localTags: readonly string[] | undefined
}

export const yamlDialects = {
  /** go-yaml v4, the successor of v3. Compose interprets `!reset` and `!override`, and ignores other tags. */
  compose: {
    allowsDuplicateKeys: false,
    allowsSeveralDocuments: true,
    allowsEscapedApostrophe: true,
    allowsTabsAfterComments: true,
    mergeOverridesEarlierKeys: false,
    localTags: undefined,
  },
  /** sigs.k8s.io/yaml, which wraps go-yaml v2. */
  kubernetes: {
    allowsDuplicateKeys: true,
    allowsSeveralDocuments: true,
    allowsEscapedApostrophe: true,
    allowsTabsAfterComments: false,
    mergeOverridesEarlierKeys: true,
    localTags: undefined,
  },
  /** PyYAML with libyaml. Ansible only warns about duplicate keys. */
  ansible: {
    allowsDuplicateKeys: true,
    allowsSeveralDocuments: false,
    allowsEscapedApostrophe: false,
    allowsTabsAfterComments: false,
    mergeOverridesEarlierKeys: false,
    localTags: ['!vault', '!vault-encrypted', '!unsafe'],
  },
  /** SnakeYAML, as Spring Boot configures it. */
  spring: {
    allowsDuplicateKeys: false,
    allowsSeveralDocuments: true,
    allowsEscapedApostrophe: false,
    allowsTabsAfterComments: false,
    mergeOverridesEarlierKeys: false,
    localTags: [],
  },
  /** Duplicate keys are reported when the file is validated, so that the rest of their section still applies. */
  foretell: {
    allowsDuplicateKeys: true,
    allowsSeveralDocuments: false,
    allowsEscapedApostrophe: false,
    allowsTabsAfterComments: true,
    mergeOverridesEarlierKeys: false,
    localTags: [],
  },
} as const satisfies Record<string, YamlDialect>
