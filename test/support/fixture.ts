/**
 * Parser for fixtures: texts that hold several files and mark the findings expected in them.
 * docs/writing-rules.md describes the notation. Marks are comments in the file's own format and stay in its text.
 */
import { type CassandraVersion, parseCassandraVersion } from '../../server/src/core/catalog/cassandra-version.ts'
import { getLineText, offsetToPosition } from '../../server/src/core/source/line-index.ts'
import { type FileEncoding, fileNotFoundError, type SourceFile } from '../../server/src/core/source/source-file.ts'
import { exampleHostConfig } from './example-mesh.ts'
import { patchYaml } from './yaml-patch.ts'

/** An expected finding, written as a comment with carets under the text that it refers to. */
export interface Mark {
  readonly path: string
  /** Zero-based. */
  readonly line: number
  readonly column: number
  readonly length: number
  readonly hasFix: boolean
  readonly severity: string
  readonly rule: string
  /** Text that the message must contain. */
  readonly messagePart: string | undefined
}

export interface Fixture {
  /** The files before the `#- edit` directive, or undefined if there is none. */
  readonly before?: readonly SourceFile[] | undefined
  readonly files: readonly SourceFile[]
  readonly marks: readonly Mark[]
  readonly cursor: { readonly file: SourceFile; readonly offset: number } | undefined
  readonly version: CassandraVersion | undefined
  readonly today: string | undefined
  readonly isolated: boolean
  readonly isOutsideGit?: boolean
  /** The paths of the saved output that Git sees as new or modified. */
  readonly justSaved?: readonly string[]
}

const markLinePattern =
  /^(\s*)(#|--|\/\/|!)(\s*)(\^+)(\.\.\.)?\s*(💡)?\s*(error|warning|info|hint)\[([a-z0-9-]+\/[a-z0-9-]+)\](?::\s*(.*?))?\s*$/u

export function isMarkLine(line: string): boolean {
  return markLinePattern.test(line)
}

/** A `#- header` line and the lines up to the next one. */
interface Section {
  readonly header: string
  readonly lines: string[]
}

/** Parses the files, marks and options of a fixture. */
export function parseFixture(text: string): Fixture {
  const contents = new Map<string, string>()
  const metadata = new Map<string, Pick<SourceFile, 'encoding' | 'readError'>>()
  let version: CassandraVersion | undefined
  let today: string | undefined
  let isolated = false
  let isOutsideGit = false
  const justSaved: string[] = []
  let before: Fixture['before']
  for (const section of splitSections(text)) {
    const [directive, value = ''] = section.header.split(': ')
    if (directive === 'cluster') addCluster(contents, value)
    else if (directive === 'mesh') addMesh(contents, Number(value))
    else if (directive === 'cassandra') version = parseCassandraVersion(value)
    else if (directive === 'today') today = value
    else if (directive === 'isolated') isolated = true
    else if (directive === 'outside-git') isOutsideGit = true
    else if (directive === 'edit') before = [...contents].map(([path, content]) => ({ path, text: content }))
    else if (directive === 'removed') removePath(contents, value)
    else {
      const [, path, state] = /^(\S+) \((utf-8-bom|utf-16|missing|just saved)\)$/.exec(section.header) ?? []
      if (state === 'just saved') justSaved.push(path!)
      else if (path)
        metadata.set(path, state === 'missing' ? { readError: fileNotFoundError } : { encoding: state as FileEncoding })
      writeFiles(contents, { ...section, header: path ?? section.header })
      continue
    }
    rejectStrayLines(section.lines)
  }
  let cursor: Fixture['cursor']
  const files: SourceFile[] = []
  const marks: Mark[] = []
  for (const [path, content] of contents) {
    const offset = content.indexOf('$0')
    const file = {
      path,
      ...metadata.get(path),
      text: offset < 0 ? content : content.slice(0, offset) + content.slice(offset + 2),
    }
    if (offset >= 0) cursor = { file, offset }
    files.push(file)
    marks.push(...parseMarks(file))
  }
  for (const file of before ?? []) if (!contents.has(file.path)) marks.push(...parseMarks(file))
  return { before, files, marks, cursor, version, today, isolated, isOutsideGit, justSaved }
}

function splitSections(text: string): Section[] {
  const sections: Section[] = []
  for (const line of text.split('\n')) {
    if (line.startsWith('#- ')) sections.push({ header: line.slice(3).trimEnd(), lines: [] })
    else if (sections.length > 0) sections.at(-1)!.lines.push(line)
    else rejectStrayLines([line])
  }
  return sections
}

function rejectStrayLines(lines: readonly string[]): void {
  const stray = lines.find(line => line.trim() !== '')
  if (stray !== undefined) throw new Error(`Expected "#- path" before this line of the fixture: ${stray}`)
}

function addCluster(contents: Map<string, string>, shape: string): void {
  const [datacenters, nodes] = shape.split('x').map(Number)
  for (const [path, content] of healthyCluster(datacenters!, nodes!)) contents.set(path, content)
}

/** Adds a full mesh of up to four hosts. After `#- cluster`, the hosts are that cluster's nodes. */
function addMesh(contents: Map<string, string>, hosts: number): void {
  for (let host = 1; host <= hosts; host++) {
    const nodeFile = [...contents.keys()].find(path => matchesGlob(path, `*/db${host}/cassandra.yaml`))
    contents.set(
      nodeFile?.replace('cassandra.yaml', 'wg0.conf') ?? `db${host}/wg0.conf`,
      exampleHostConfig(host, hosts),
    )
  }
}

/** Replaces or patches the files that a section names. With a glob, only the first file gets the marks. */
function writeFiles(contents: Map<string, string>, { header, lines }: Section): void {
  const [, pattern = header, patch, removedKey] = /^(\S+) \((patch)(?:, without (\w+))?\)$/.exec(header) ?? []
  const mustExist = patch !== undefined || pattern.includes('*')
  const paths = mustExist ? [...contents.keys()].filter(path => matchesGlob(path, pattern)) : [pattern]
  if (paths.length === 0) throw new Error(`No earlier file of the fixture matches "#- ${header}"`)
  for (const [index, path] of paths.entries()) {
    const fileLines = index === 0 ? lines : lines.filter(line => !isMarkLine(line))
    const text = fileLines.map(line => `${line}\n`).join('')
    contents.set(path, patch ? patchYaml(contents.get(path)!, text, removedKey) : text)
  }
}

/** `*` stands for one whole folder name. */
function matchesGlob(path: string, pattern: string): boolean {
  const [names, patternNames] = [path.split('/'), pattern.split('/')]
  return (
    names.length === patternNames.length && patternNames.every((name, index) => name === '*' || name === names[index])
  )
}

function removePath(contents: Map<string, string>, path: string): void {
  for (const filePath of contents.keys())
    if (filePath === path || filePath.startsWith(`${path}/`)) contents.delete(filePath)
}

function parseMarks(file: SourceFile): Mark[] {
  const marks: Mark[] = []
  const lastLine = offsetToPosition(file, file.text.length).line
  let markedLine = -1
  for (let line = 0; line <= lastLine; line++) {
    const match = markLinePattern.exec(getLineText(file, line))
    if (!match) {
      markedLine = line
      continue
    }
    const [, indent, commentMarker, gap, carets, toLineEnd, fixIcon, severity, rule, messagePart] = match
    const touchesMarker = gap === ''
    const column = indent!.length + (touchesMarker ? 0 : commentMarker!.length + gap!.length)
    const length = toLineEnd
      ? getLineText(file, markedLine).length - column
      : carets!.length + (touchesMarker ? commentMarker!.length : 0)
    marks.push({
      path: file.path,
      line: markedLine,
      column,
      length,
      hasFix: fixIcon !== undefined,
      severity: severity!,
      rule: rule!,
      messagePart,
    })
  }
  return marks
}

/**
 * Returns the files of a cluster without problems: `datacenters` × `nodes` nodes, each in its own rack, with two seeds
 * per datacenter.
 */
export function healthyCluster(datacenters: number, nodes: number): Map<string, string> {
  const files = new Map<string, string>()
  const clusterNodes: { name: string; datacenter: string; rack: string; address: string }[] = []
  for (let d = 1; d <= datacenters; d++)
    for (let n = 1; n <= nodes; n++)
      clusterNodes.push({
        name: `db${(d - 1) * nodes + n}`,
        datacenter: `dc${d}`,
        rack: `r${n}`,
        address: `10.20.${d}.${10 + n}`,
      })
  const seeds = clusterNodes.filter(node => Number(node.rack.slice(1)) <= 2).map(node => node.address)
  for (const node of clusterNodes) {
    files.set(
      `${node.datacenter}/${node.name}/cassandra.yaml`,
      [
        'cluster_name: prod',
        'num_tokens: 16',
        `listen_address: ${node.address}`,
        `rpc_address: ${node.address}`,
        'endpoint_snitch: GossipingPropertyFileSnitch',
        'partitioner: org.apache.cassandra.dht.Murmur3Partitioner',
        'commitlog_sync: periodic',
        'commitlog_sync_period: 10s',
        'seed_provider:',
        '  - class_name: org.apache.cassandra.locator.SimpleSeedProvider',
        '    parameters:',
        `      - seeds: "${seeds.join(',')}"`,
        '',
      ].join('\n'),
    )
    files.set(
      `${node.datacenter}/${node.name}/cassandra-rackdc.properties`,
      `dc=${node.datacenter}\nrack=${node.rack}\n`,
    )
  }
  return files
}
