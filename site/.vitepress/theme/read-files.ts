/** Reads the files that the user has chosen or dropped. */

export interface TextFile {
  path: string
  text: string
}

export interface ReadFiles {
  readonly files: readonly TextFile[]
  /** The paths of the files that are too large or cannot be read. */
  readonly unread: readonly string[]
}

type Found = readonly [path: string, file: File | undefined]

export const maxMebibytes = 8

const isSkipped = (name: string): boolean => name === '.git' || name === 'node_modules'

async function read(found: readonly Found[]): Promise<ReadFiles> {
  const texts = await Promise.all(
    found.map(([, file]) =>
      file && file.size <= maxMebibytes * 2 ** 20 ? file.text().catch(() => undefined) : undefined,
    ),
  )
  return {
    files: found.flatMap(([path], index) => (texts[index] === undefined ? [] : { path, text: texts[index] })),
    unread: found.flatMap(([path], index) => (texts[index] === undefined ? path : [])),
  }
}

export function readChosenFiles(chosen: readonly File[]): Promise<ReadFiles> {
  const found = chosen.map((file): Found => [file.webkitRelativePath || file.name, file])
  return read(found.filter(([path]) => !path.split('/').some(isSkipped)))
}

export async function readDroppedFiles({ items }: DataTransfer): Promise<ReadFiles> {
  // The items are gone after the first `await`. A file that is not on a disk, such as an attachment, has no entry.
  const found = [...items].map((item): Promise<readonly Found[]> | readonly Found[] => {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()]
    if (entry) return listEntry(entry)
    return file ? [[file.name, file]] : []
  })
  return read((await Promise.all(found)).flat())
}

async function listEntry(entry: FileSystemEntry): Promise<readonly Found[]> {
  const path = entry.fullPath.slice(1)
  if (isSkipped(entry.name)) return []
  if (entry.isFile)
    return [[path, await new Promise(done => (entry as FileSystemFileEntry).file(done, () => done(undefined)))]]

  // readEntries returns the entries in batches.
  const reader = (entry as FileSystemDirectoryEntry).createReader()
  const found: Found[] = []
  for (;;) {
    const entries = await new Promise<FileSystemEntry[] | undefined>(done =>
      reader.readEntries(done, () => done(undefined)),
    )
    if (!entries) return [...found, [path, undefined]]
    if (entries.length === 0) return found
    for (const child of entries) found.push(...(await listEntry(child)))
  }
}
