/** File edits that do not affect a running cluster. `foretell diff` must report nothing for them. */

import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { parseFile } from '../../../server/src/core/syntax/file-kind.ts'

/** Returns the edited file, or the same object if the edit does not apply. */
export type NoOpEdit = (file: SourceFile) => SourceFile

type FileKind = ReturnType<typeof parseFile>['kind']

/** Restricts a text edit to files of one kind that are not templates and have no syntax errors. */
const editFilesOfKind =
  (kind: FileKind, edit: (text: string) => string): NoOpEdit =>
  file => {
    const parsed = parseFile(file)
    const isPlain = parsed.kind === kind && !('template' in parsed && parsed.template) && parsed.problems.length === 0
    return isPlain ? { ...file, text: edit(file.text) } : file
  }

const editLines = (edit: (line: string) => string) => (text: string) => text.split('\n').map(edit).join('\n')
const prependComment = (marker: string) => (text: string) => `${marker} somebody was here\n${text}`

/** Splits a YAML text into its top-level settings, each with the comments and nested blocks that follow it. */
function splitSettings(text: string): { readonly head: string; readonly settings: readonly string[] } {
  const [head = '', ...settings] = text.split(/^(?=[a-z_]\w*:)/m)
  return { head, settings }
}

function reverseSettings(text: string): string {
  const { head, settings } = splitSettings(text.endsWith('\n') ? text : `${text}\n`)
  const names = settings.map(setting => setting.slice(0, setting.indexOf(':')))
  // Order matters for a duplicate key, because the last one wins.
  return new Set(names).size < names.length || /^(?:---|\.\.\.|%)/m.test(text)
    ? text
    : head + [...settings].reverse().join('')
}

const equivalentDurations: Readonly<Record<string, string>> = {
  '3h': '180m',
  '10s': '10000ms',
  '10000ms': '10s',
  '1000ms': '1s',
}

export const noOpEdits: Readonly<Record<string, NoOpEdit>> = {
  'a comment above cassandra.yaml': editFilesOfKind('cassandra-yaml', prependComment('#')),
  'comments behind values': editFilesOfKind(
    'cassandra-yaml',
    editLines(line => (/^[a-z_]+: [\w.]+$/.test(line) ? `${line}   # kept` : line)),
  ),
  'keys in quotes': editFilesOfKind(
    'cassandra-yaml',
    editLines(line => line.replace(/^(cluster_name|partitioner|endpoint_snitch|num_tokens):/, '"$1":')),
  ),
  'values in quotes': editFilesOfKind(
    'cassandra-yaml',
    editLines(line => line.replace(/^(cluster_name|partitioner|endpoint_snitch): ([\w.]+)$/, "$1: '$2'")),
  ),
  'settings in another order': editFilesOfKind('cassandra-yaml', reverseSettings),
  'blank lines': editFilesOfKind('cassandra-yaml', text => text.replace(/^(?=[a-z_]+:)/gm, '\n')),
  'lines that end as on Windows': editFilesOfKind('cassandra-yaml', text => text.replace(/\r?\n/g, '\r\n')),
  'classes by their short names': editFilesOfKind(
    'cassandra-yaml',
    editLines(line => line.replace(/^((?:partitioner|endpoint_snitch): )org\.apache\.cassandra\.\w+\./, '$1')),
  ),
  'durations in other units': editFilesOfKind(
    'cassandra-yaml',
    editLines(line =>
      line.replace(/^([a-z_]+: )(\d+(?:h|s|ms))$/, (_, key, value) => key + (equivalentDurations[value] ?? value)),
    ),
  ),
  'defaults written out': editFilesOfKind('cassandra-yaml', text =>
    /^(?:auto_bootstrap|hinted_handoff_enabled):/m.test(text) || !text.endsWith('\n')
      ? text
      : `${text}auto_bootstrap: true\nhinted_handoff_enabled: true\n`,
  ),
  'seeds in another order': editFilesOfKind(
    'cassandra-yaml',
    editLines(line =>
      line.replace(/(seeds: )"([^"]+)"/, (_, key, list: string) => `${key}"${list.split(',').reverse().join(',')}"`),
    ),
  ),
  'tokens in another order': editFilesOfKind(
    'cassandra-yaml',
    editLines(line =>
      line.replace(
        /^(initial_token: )"([^"]+)"/,
        (_, key, list: string) => `${key}"${list.split(',').reverse().join(',')}"`,
      ),
    ),
  ),
  'rackdc with blanks and a comment': editFilesOfKind('rackdc', text =>
    prependComment('#')(text.replace(/^(dc|rack|prefer_local)=/gm, '$1 = ')),
  ),
  'rackdc in another order': editFilesOfKind('rackdc', text => {
    const entries = text.split('\n').filter(line => line !== '')
    return entries.some(line => line.startsWith('#') || /\\$/.test(line)) ? text : `${entries.reverse().join('\n')}\n`
  }),
  'a comment above wg0.conf': editFilesOfKind('wireguard', prependComment('#')),
  'blanks in wg0.conf': editFilesOfKind(
    'wireguard',
    editLines(line => line.replace(/^(\w+) ?= ?(?=\S)/, '$1   =   ')),
  ),
  'peers in another order': editFilesOfKind('wireguard', text => {
    const [head = '', ...peers] = (text.endsWith('\n') ? text : `${text}\n`).split(/^(?=\[Peer\])/m)
    return head + [...peers].reverse().join('')
  }),
  'a comment above a schema': editFilesOfKind('cql', prependComment('--')),
  'statements on several lines': editFilesOfKind('cql', text =>
    text.replaceAll(/ WITH replication = \{/gi, '\n  WITH replication = {\n    '),
  ),
  'IF NOT EXISTS': editFilesOfKind('cql', text =>
    text.replace(/^CREATE KEYSPACE (?!IF)/gim, 'CREATE KEYSPACE IF NOT EXISTS '),
  ),
  'everything in another folder': file => ({ ...file, path: `clusters/${file.path}` }),
}
