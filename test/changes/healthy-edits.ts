/** Edits that no running cluster notices, as functions of files: what `foretell diff` has to be silent on. */

import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { parseFile } from '../../server/src/core/syntax/file-kind.ts'

/** The file after the edit; the same one where it has nothing to edit. */
export type HealthyEdit = (file: SourceFile) => SourceFile

type Kind = ReturnType<typeof parseFile>['kind']

/** Edits the text of files of one kind that are no templates. */
const ofKind =
  (kind: Kind, edit: (text: string) => string): HealthyEdit =>
  file => {
    const parsed = parseFile(file)
    const isPlain = parsed.kind === kind && !('template' in parsed && parsed.template) && parsed.problems.length === 0
    return isPlain ? { ...file, text: edit(file.text) } : file
  }

const lines = (edit: (line: string) => string) => (text: string) => text.split('\n').map(edit).join('\n')
const comment = (sign: string) => (text: string) => `${sign} somebody was here\n${text}`

/** Whole settings at the margin, with the comments and blocks that follow them. */
function settingsOf(text: string): { readonly head: string; readonly settings: readonly string[] } {
  const [head = '', ...settings] = text.split(/^(?=[a-z_]\w*:)/m)
  return { head, settings }
}

function reversed(text: string): string {
  const { head, settings } = settingsOf(text.endsWith('\n') ? text : `${text}\n`)
  const names = settings.map(setting => setting.slice(0, setting.indexOf(':')))
  // Of a repeated key the last one counts.
  return new Set(names).size < names.length || /^(?:---|\.\.\.|%)/m.test(text)
    ? text
    : head + [...settings].reverse().join('')
}

const durations: Readonly<Record<string, string>> = { '3h': '180m', '10s': '10000ms', '10000ms': '10s', '1000ms': '1s' }

export const healthyEdits: Readonly<Record<string, HealthyEdit>> = {
  'a comment above cassandra.yaml': ofKind('cassandra-yaml', comment('#')),
  'comments behind values': ofKind(
    'cassandra-yaml',
    lines(line => (/^[a-z_]+: [\w.]+$/.test(line) ? `${line}   # kept` : line)),
  ),
  'keys in quotes': ofKind(
    'cassandra-yaml',
    lines(line => line.replace(/^(cluster_name|partitioner|endpoint_snitch|num_tokens):/, '"$1":')),
  ),
  'values in quotes': ofKind(
    'cassandra-yaml',
    lines(line => line.replace(/^(cluster_name|partitioner|endpoint_snitch): ([\w.]+)$/, "$1: '$2'")),
  ),
  'settings in another order': ofKind('cassandra-yaml', reversed),
  'blank lines': ofKind('cassandra-yaml', text => text.replace(/^(?=[a-z_]+:)/gm, '\n')),
  'lines that end as on Windows': ofKind('cassandra-yaml', text => text.replace(/\r?\n/g, '\r\n')),
  'classes by their short names': ofKind(
    'cassandra-yaml',
    lines(line => line.replace(/^((?:partitioner|endpoint_snitch): )org\.apache\.cassandra\.\w+\./, '$1')),
  ),
  'durations in other units': ofKind(
    'cassandra-yaml',
    lines(line => line.replace(/^([a-z_]+: )(\d+(?:h|s|ms))$/, (_, key, value) => key + (durations[value] ?? value))),
  ),
  'defaults written out': ofKind('cassandra-yaml', text =>
    /^(?:auto_bootstrap|hinted_handoff_enabled):/m.test(text) || !text.endsWith('\n')
      ? text
      : `${text}auto_bootstrap: true\nhinted_handoff_enabled: true\n`,
  ),
  'seeds in another order': ofKind(
    'cassandra-yaml',
    lines(line =>
      line.replace(/(seeds: )"([^"]+)"/, (_, key, list: string) => `${key}"${list.split(',').reverse().join(',')}"`),
    ),
  ),
  'tokens in another order': ofKind(
    'cassandra-yaml',
    lines(line =>
      line.replace(
        /^(initial_token: )"([^"]+)"/,
        (_, key, list: string) => `${key}"${list.split(',').reverse().join(',')}"`,
      ),
    ),
  ),
  'rackdc with blanks and a comment': ofKind('rackdc', text =>
    comment('#')(text.replace(/^(dc|rack|prefer_local)=/gm, '$1 = ')),
  ),
  'rackdc in another order': ofKind('rackdc', text => {
    const own = text.split('\n').filter(line => line !== '')
    return own.some(line => line.startsWith('#') || /\\$/.test(line)) ? text : `${own.reverse().join('\n')}\n`
  }),
  'a comment above wg0.conf': ofKind('wireguard', comment('#')),
  'blanks in wg0.conf': ofKind(
    'wireguard',
    lines(line => line.replace(/^(\w+) ?= ?(?=\S)/, '$1   =   ')),
  ),
  'peers in another order': ofKind('wireguard', text => {
    const [head = '', ...peers] = (text.endsWith('\n') ? text : `${text}\n`).split(/^(?=\[Peer\])/m)
    return head + [...peers].reverse().join('')
  }),
  'a comment above a schema': ofKind('cql', comment('--')),
  'statements on several lines': ofKind('cql', text =>
    text.replaceAll(/ WITH replication = \{/gi, '\n  WITH replication = {\n    '),
  ),
  'IF NOT EXISTS': ofKind('cql', text => text.replace(/^CREATE KEYSPACE (?!IF)/gim, 'CREATE KEYSPACE IF NOT EXISTS ')),
  'everything in another folder': file => ({ ...file, path: `clusters/${file.path}` }),
}
