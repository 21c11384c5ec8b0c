/**
 * Generates docs/changes.md for `npm run generate`: the pull request comments that `foretell diff` writes for three
 * changes to a sample.
 */
import { renderChangeMarkdown } from '../server/src/core/change-review/change-markdown.ts'
import { buildChangeReport } from '../server/src/core/change-review/change-report.ts'
import type { SourceFile } from '../server/src/core/source/source-file.ts'
import { createWorkspace } from '../server/src/core/workspace/workspace.ts'
import { readFolder } from './read-corpus.ts'

const sample = 'samples/two-datacenters'
const today = '2026-06-01'

interface ExampleChange {
  readonly title: string
  /** Returns the text of a file after the change. */
  readonly edit: (file: SourceFile) => string
}

const changes: readonly ExampleChange[] = [
  {
    title: 'Name the racks after the rows they stand in',
    edit: ({ path, text }) =>
      path.endsWith('cassandra-rackdc.properties') && path.startsWith('frankfurt/')
        ? text.replace(/^rack=r/m, 'rack=row')
        : text,
  },
  {
    title: 'Save disks: two copies are enough in Frankfurt',
    edit: ({ path, text }) => (path === 'schema.cql' ? text.replace(/(shop .*'frankfurt': )3/, '$12') : text),
  },
  {
    title: 'Detect failures faster, and keep hints for an hour',
    edit: ({ text }) =>
      text
        .replace('phi_convict_threshold: 12', 'phi_convict_threshold: 8')
        .replace('max_hint_window: 3h', 'max_hint_window: 1h'),
  },
]

export function generateChangesPage(): string {
  const files = readFolder(sample).filter(({ path }) => path !== 'expected.txt')
  const renderComment = ({ edit }: ExampleChange) => {
    const workspace = createWorkspace({ today })
    workspace.apply({ set: files })
    const before = workspace.snapshot()
    workspace.apply({ set: files.map(file => (edit(file) === file.text ? file : { ...file, text: edit(file) })) })
    return renderChangeMarkdown(buildChangeReport(before, workspace.snapshot(), today), path => path)
  }
  return [
    '<!-- Made by `npm run generate` from samples/two-datacenters. Do not edit. -->',
    '# What a change does',
    `\`foretell diff --base main --format markdown\` writes one comment for a pull request: the verdict first, then a row for each cause, the worst first. These are three changes of ${sample}; docs/ci.md has the job.`,
    ...changes.flatMap((change, index) => [
      `## ${change.title}`,
      renderComment(change)
        .trim()
        .split('\n')
        .map(line => `> ${line}`.trimEnd())
        .join('\n'),
      `<details><summary>As a picture, unfolded</summary>\n\n![The comment on: ${change.title}](images/comment-${index + 1}.webp)\n\n</details>`,
    ]),
    '## In the editor',
    '*Foretell: Compare with Branch…* takes a branch, tag or commit, or another copy of the folder where there is no Git. The panel lists the edits by when a cluster takes them up, a lens on a refused line restores it, and cells of the what-if matrix show before and after. All of it follows what is typed, until *Clear Comparison*.',
    '![A rack that was renamed: the lens says that db3 refuses its next start, and offers to restore r3](images/comparison.webp)',
    '',
  ].join('\n\n')
}
