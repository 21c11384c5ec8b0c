/** Drafts of one cluster in which some lines are still those of the first host. */

import { type Finding, isErrorOrWarning, listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { buildTracedSnapshot } from '../../support/check.ts'
import { createHosts, type Host, writeHostFiles, writeSchema } from '../../support/copied-hosts.ts'
import { parseFixture } from '../../support/fixture.ts'

export type Files = Readonly<Record<string, string>>

export interface Layout {
  readonly hosts?: readonly Host[]
  readonly place?: (host: Host, file: string) => string
  readonly namesPeers?: boolean
}

export const hosts = createHosts(['por1', 'por2', 'por3', 'far1', 'far2', 'far3'])

/** The hosts that `isCopy` accepts have the files of the first. */
export function writeDraft(isCopy: (host: Host) => boolean, layout: Layout = {}): Files {
  const { hosts: all = hosts, place = (host, file) => `hosts/${host.name}/${file}`, namesPeers } = layout
  const files = all.flatMap(host =>
    Object.entries(writeHostFiles(isCopy(host) ? all[0]! : host, all, namesPeers)).map(([name, text]) => [
      place(host, name),
      text,
    ]),
  )
  return { ...Object.fromEntries(files), 'schema.cql': writeSchema() }
}

export const healthy = writeDraft(() => false)

export const withoutMesh = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !path.endsWith('.conf')))

export function edit(files: Files, path: string, from: string | RegExp, to: string): Files {
  const text = files[path]!.replace(from, to)
  if (text === files[path]) throw new Error(`${path} has no ${from}`)
  return { ...files, [path]: text }
}

export const toFixture = (files: Files): string =>
  Object.entries(files)
    .map(([path, text]) => `#- ${path}\n${text}`)
    .join('')

export const analyze = (files: Files) => buildTracedSnapshot(parseFixture(toFixture(files)))

/** Lists the errors and warnings that are no consequences, apart from the advice on security. */
export const listCauses = (files: Files): readonly Finding[] =>
  analyze(files).findings.filter(each => isErrorOrWarning(each) && !each.causedBy && !each.rule.startsWith('security/'))

export const listHeadlines = (files: Files): readonly string[] => listCauses(files).map(({ headline }) => headline)

export function applyFirstFix(files: Files): Files {
  const { edits } = listFixes(listCauses(files)[0]!)[0]!
  return { ...files, ...Object.fromEntries(edits.map(({ span: { file } }) => [file.path, applyEdits(file, edits)])) }
}
