/** Generates the features in docs/editors.md from the probes that features.test.ts sends to a running language server. */

import { documentProbes, type Probes } from './document-probes.ts'
import { workspaceProbes } from './workspace-probes.ts'

/** One probe per supported protocol feature, by the feature's name. */
export const probes: Probes = { ...documentProbes, ...workspaceProbes }

/** Features that the server leaves out, with the reason. */
export const unsupportedFeatures: Readonly<Record<string, string>> = {
  'textDocument/typeDefinition': 'Go to Definition works on the name of a type.',
  'textDocument/implementation': 'Nothing has implementations.',
  'inlineValue, inlineCompletion, moniker, hierarchies, colors': 'Configuration files have no use for them.',
  'textDocument/willSave': 'Files are checked as you type.',
  'workspace/textDocumentContent': 'Few editors request it yet.',
}

export function renderFeatureList(): string {
  const supported = Object.keys(probes).map(name => `\`${name}\``)
  const unsupportedRows = Object.entries(unsupportedFeatures).map(([name, reason]) => `| \`${name}\` | ${reason} |`)
  return [`${supported.join(', ')}.`, '', '| Not supported | Reason |', '|---|---|', ...unsupportedRows].join('\n')
}
