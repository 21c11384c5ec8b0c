/** Generates docs/features.md from the probes that features.test.ts sends to a running language server. */

import { documentProbes, type Probes } from './document-probes.ts'
import { workspaceProbes } from './workspace-probes.ts'

/** One probe per supported protocol feature, by the feature's name. */
export const probes: Probes = { ...documentProbes, ...workspaceProbes }

/** Features that the server leaves out, with the reason. */
export const unsupportedFeatures: Readonly<Record<string, string>> = {
  'textDocument/typeDefinition': 'Configuration files define no types.',
  'textDocument/implementation': 'Configuration files define no types.',
  'inlineValue, inlineCompletion, moniker, hierarchies, colors': 'Configuration files have no use for them.',
  'textDocument/didSave, willSave': 'Files are checked as you type.',
  'workspace/textDocumentContent': 'Few editors request it yet.',
}

export function renderFeaturesPage(): string {
  const supportedItems = Object.keys(probes).map(name => `* \`${name}\``)
  const unsupportedRows = Object.entries(unsupportedFeatures).map(([name, reason]) => `| \`${name}\` | ${reason} |`)
  return `<!-- Made by \`npm run generate\`. Do not edit. -->

# Language server features

The server implements these parts of the Language Server Protocol 3.17 and 3.18. Each one is tested against a running server.

${supportedItems.join('\n')}

## Not supported

| Feature | Reason |
|---|---|
${unsupportedRows.join('\n')}
`
}
