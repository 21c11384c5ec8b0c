/**
 * What the workspace's edits since a revision do to running clusters: a page, a tree, lenses, and diagnostics of their
 * own beside those of the files as they are.
 */

import { changeLenses } from '../core/change-review/change-lenses.ts'
import { changeMarkdown } from '../core/change-review/change-markdown.ts'
import { changeReport } from '../core/change-review/change-report.ts'
import { changeGroups, verdictOf } from '../core/change-review/change-rows.ts'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import type { Span } from '../core/source/span.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import { releaseOptions } from './client-settings.ts'
import type { CompareAnswer, CompareParams } from './custom-requests.ts'
import { diagnosticsByUri } from './diagnostics.ts'
import { currentSnapshot, type Session, setBase } from './session.ts'
import { toLocation, toWorkspaceEdit } from './to-lsp.ts'
import { pathUnderRoots, rootsOf } from './uri-paths.ts'

export const noComparison: CompareAnswer = { markdown: '', verdict: '', files: [], groups: [], lenses: [] }

/** Reads what is compared with from now on; a text says why it cannot be, and then the base stays as it was. */
export async function readBase(session: Session, { base, folder, again }: CompareParams): Promise<string | undefined> {
  if (base === undefined) return void setBase(session, undefined)
  if (again && session.base?.name === base) return undefined
  const files = folder === undefined ? await filesAtRevision(session, base) : await filesOfCopy(session, folder)
  if (!files.ok) return files.error
  const workspace = createWorkspace({ today: session.host.today(), ...releaseOptions(session) })
  workspace.apply({ set: files.value })
  return void setBase(session, { name: base, workspace })
}

async function filesAtRevision({ host, roots }: Session, revision: string): Promise<Result<readonly SourceFile[]>> {
  if (!host.filesAt) return err('Git revisions are read from a disk, not in the browser: compare with a folder.')
  const files: SourceFile[] = []
  for (const root of roots) {
    const found = await host.filesAt(root.uri, revision)
    if (!found.ok) return err(`${revision}: ${found.error}`)
    for (const { uri, ...text } of found.value) {
      const path = pathUnderRoots(roots, uri)
      if (path !== undefined) files.push({ path, ...text })
    }
  }
  return ok(files)
}

async function filesOfCopy({ host, roots }: Session, folder: string): Promise<Result<readonly SourceFile[]>> {
  if (roots.length !== 1) return err('A folder is compared with a workspace of one folder.')
  const copy = rootsOf([{ uri: folder, name: '' }])
  const files: SourceFile[] = []
  for (const uri of await host.listFiles(folder)) {
    const path = pathUnderRoots(copy, uri)
    const text = path !== undefined && host.mayMatter(path) && (await host.readFile(uri))
    if (text) files.push({ path, ...text })
  }
  return files.length > 0 ? ok(files) : err('That folder holds no configuration.')
}

export function compareWithBase(session: Session): CompareAnswer {
  const { host, base, inside, options } = session
  if (!base) return noComparison
  const snapshot = currentSnapshot(session)
  const report = changeReport(base.workspace.snapshot(), snapshot, host.today())
  const groups = changeGroups(report)
  // Lines of the base are other ones now.
  const isHere = ({ file }: Span) => snapshot.parsed.get(file.path)?.file.text === file.text
  const placeOf = (span: Span) => (isHere(span) ? toLocation(span, inside.uriOf) : undefined)
  // Findings of the files as they are have their own diagnostics already.
  const ofChange = report.added.filter(({ rule, span }) => rule.startsWith('change/') && isHere(span))
  return {
    markdown: changeMarkdown(report, path => path),
    verdict: verdictOf(report),
    files: [...diagnosticsByUri(ofChange, inside.uriOf, options.docsOf)].map(([uri, diagnostics]) => ({
      uri,
      diagnostics: diagnostics.map(one => ({ ...one, source: `Foretell: change against ${base.name}` })),
    })),
    groups: groups.map(({ kind, title, rows }) => ({
      kind,
      title,
      rows: rows.map(row => {
        const at = placeOf(row.at)
        return { text: row.text, ...(at ? { at } : {}) }
      }),
    })),
    lenses: changeLenses(groups).flatMap(({ span, fixes, ...lens }) => {
      const at = placeOf(span)
      const edits = fixes.flatMap(({ title, edits }) => {
        const edit = toWorkspaceEdit(edits, inside.uriOf)
        return edit ? [{ title, edit }] : []
      })
      return at ? [{ ...lens, ...at, fixes: edits }] : []
    }),
  }
}
