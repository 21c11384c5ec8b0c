/** The CQL scripts that `template` tasks render. They belong to a cluster, and are no files of a node. */

import { memoize, memoizeWithKey } from '../../../cache/memoize.ts'
import { groupBy } from '../../../collections/group-by.ts'
import { unique } from '../../../collections/lists.ts'
import { stripTemplateSuffix } from '../../../source/placeholder.ts'
import { isSecretName, redactLine } from '../../../source/redact-secrets.ts'
import { listOriginFiles, type RenderedFile } from '../../../source/rendered-file.ts'
import { baseName, dirName, joinPath } from '../../../source/source-file.ts'
import { getSpanText } from '../../../source/span.ts'
import { copyFile } from './file-sources.ts'
import { type FileSplice, spliceFile } from './host-file.ts'
import type { AnsibleDestinationFile } from './target-file.ts'

/** Tasks often write different templates to one temporary file, so a name of its own follows that of the template. */
export function matchScript(dest: string, sourcePath: string): AnsibleDestinationFile | undefined {
  const source = baseName(stripTemplateSuffix(sourcePath))
  const name = [baseName(dest), source].find(other => other.endsWith('.cql'))
  return name === undefined ? undefined : { kind: 'cql', name: name === source ? name : `${source}/${name}` }
}

/** Returns the text of the template, in which every variable is unknown. */
export const undoRendering = memoize((file: RenderedFile): RenderedFile => copyFile(listOriginFiles(file)[0]!, file))

const maskedValue = '{{ unknown }}'

/** The keyword of a password is at most this many characters before its value. */
const keywordReach = 200
const maxStatementHead = 4000

/**
 * Leaves the passwords and the values of rows unrendered. No finding can then show one, or point to the line of its
 * variable, whatever that is called.
 */
export function maskSecrets(file: RenderedFile): RenderedFile {
  const splices: FileSplice[] = []
  let [statement, start] = ['', 0]

  for (const { end, kind, origins } of file.segments) {
    const text = file.text.slice(start, end)
    const isValue = (origins.length > 1 || kind === 'made') && text.trim() !== ''
    if (isValue && (isSecretName(getSpanText(origins[0])) || expectsSecret(statement))) {
      splices.push({ start, end, parts: [{ kind: 'text', text: maskedValue, span: origins[0] }] })
      statement += 'x'
    } else statement = (statement + text).slice(text.includes(';') ? statement.length + text.lastIndexOf(';') + 1 : 0)
    start = end
  }

  return spliceFile(file, splices, file.declaration)
}

function expectsSecret(statement: string): boolean {
  const words = statement.slice(0, maxStatementHead).toLowerCase().split(/\W+/)
  if (words.includes('insert') && (words.includes('values') || words.includes('json'))) return true
  if (words.includes('update') && words.includes('set')) return true

  // The variable may bring its own quotes.
  const line = statement.slice(-keywordReach).replace(/\s+/g, ' ')
  return ['x', "'x"].some(value => !redactLine(line + value).endsWith('x'))
}

interface WrittenScript {
  readonly host: string
  readonly name: string
  readonly file: RenderedFile
}

/** Beyond this, a template differs for each host, and no single text stands for a cluster. */
const maxVariants = 8

/**
 * Lists each different text once, with the nodes that get it. A script that is rendered on another machine, such as the
 * controller, is for all nodes.
 */
export function listScripts(
  written: readonly WrittenScript[],
  inventory: string,
  nodes: readonly string[],
): readonly RenderedFile[] {
  // The templates of one folder stay together, because they may be a history of migrations.
  const getPath = ({ name, file }: WrittenScript) => joinPath(dirName(listOriginFiles(file)[0]!.path), name)

  return [...groupBy(written, getPath)].flatMap(([name, copies]) => {
    const variants = [...groupBy(copies, ({ file }) => file.text).values()]
    const isRendered = variants.length <= maxVariants

    return (isRendered ? variants : [copies]).map((group, index) => {
      const { file, host } = group[0]!
      const own = unique(group.map(copy => copy.host)).filter(other => nodes.includes(other))
      // The path has no host if it can, so that it stays the same when a host leaves.
      const path = `${inventory}/${index === 0 ? name : `${host}/${name}`}`
      return address(
        isRendered ? file : undoRendering(file),
        path,
        inventory,
        (own.length > 0 ? own : nodes).join('\n'),
      )
    })
  })
}

const address = memoizeWithKey(
  (file: RenderedFile, path: string, inventory: string, hosts: string): RenderedFile => ({
    ...file,
    path,
    recipients: { inventory, hosts: hosts.split('\n') },
  }),
  (...key) => key,
)
