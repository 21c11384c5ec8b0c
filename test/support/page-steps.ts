/** Reads the steps of a tutorial from its Markdown, for the tests that follow it in a terminal and in VS Code. */

/** Splits a page into its code blocks and the text between them. */
export const splitPage = (page: string): readonly string[] => page.split(/(^```\w+\n[\s\S]*?^```$)/m)

/** Reads a code block that starts with the name of its file in a comment. */
export function parseFileBlock(part: string): { readonly path: string; readonly text: string } | undefined {
  const [, path, text] = /^```\w+\n(?:#|--) (\S+\.\w+)\n([\s\S]*)```$/.exec(part) ?? []
  return path === undefined ? undefined : { path, text: text! }
}

export interface HostEdit {
  readonly host: string
  /** Matches the old value in the file that has the key. */
  readonly line: RegExp
  readonly value: string
}

/** Reads a table with a row for each host, and a column for each key whose value the reader must change. */
export function parseEditTable(part: string): readonly HostEdit[] {
  const table = /^\| Host \| `.*(?:\n\|.*)+/m.exec(part)?.[0].split('\n') ?? []
  const [header = [], , ...rows] = table.map(row => row.match(/[\w.]+/g) ?? [])
  return rows.flatMap(([host, ...values]) =>
    values.map((value, index) => ({
      host: host!,
      line: new RegExp(`(?<=^${header[index + 1]}(?:: |=)).*`, 'm'),
      value,
    })),
  )
}

/** Keeps the paragraphs in ranges such as `1-2 4`, and puts one `…` for each run of the others. */
export function selectParagraphs(output: string, ranges: string): string {
  const paragraphs = output.trimEnd().split('\n\n')
  const bounds = ranges.split(' ').map(range => range.split('-').map(Number))
  if (bounds.flat().some(number => number > paragraphs.length)) throw new Error(`No paragraphs ${ranges} in\n${output}`)
  const isKept = (index: number) => bounds.some(([first, last = first]) => index + 1 >= first! && index + 1 <= last!)
  const shown = paragraphs.map((text, index) => (isKept(index) ? text : '…'))
  return `${shown.filter((text, index) => text !== '…' || shown[index - 1] !== '…').join('\n\n')}\n`
}

/** Carries out a part of a page that changes files: a file's code block, a loop over the hosts, or a table of edits. */
export function editFiles(part: string, files: Map<string, string>): void {
  const block = parseFileBlock(part)
  if (block) files.set(block.path, `${files.get(block.path) ?? ''}${block.text}`)

  const [, names, source, parent] = /^for host in ([\w ]+); do cp -r (\S+) (\S+)\$host; done$/m.exec(part) ?? []
  for (const name of names?.split(' ') ?? [])
    for (const [path, text] of [...files])
      if (path.startsWith(`${source}/`)) files.set(path.replace(source!, `${parent}${name}`), text)

  const [, fileName, added] = /^for file in hosts\/\*\/(\S+); do echo '(.*)' >> \$file; done$/m.exec(part) ?? []
  for (const [path, text] of files) if (path.endsWith(`/${fileName}`)) files.set(path, `${text}${added}\n`)

  for (const { host, line, value } of parseEditTable(part))
    for (const [path, text] of files) if (path.includes(`/${host}/`)) files.set(path, text.replace(line, value))
}
