/** Lists the files that the user has chosen or dropped. The worker selects and reads them. */

export interface TextFile {
  path: string
  text: string
}

export interface ChosenFile {
  readonly path: string
  readonly content: File | undefined
}

/** They are large, and the worker would skip their files. */
const isUnopened = (name: string): boolean => name === '.git' || name === 'node_modules'

export const listChosenFiles = (chosen: readonly File[]): readonly ChosenFile[] =>
  chosen.map(content => ({ path: content.webkitRelativePath || content.name, content }))

export async function listDroppedFiles({ items }: DataTransfer): Promise<readonly ChosenFile[]> {
  // The items are gone after the first `await`. A file that is not on a disk, such as an attachment, has no entry.
  const found = [...items].map((item): Promise<readonly ChosenFile[]> | readonly ChosenFile[] => {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()]
    if (entry) return listEntry(entry)
    return file ? [{ path: file.name, content: file }] : []
  })
  return (await Promise.all(found)).flat()
}

async function listEntry(entry: FileSystemEntry): Promise<readonly ChosenFile[]> {
  const path = entry.fullPath.slice(1)
  if (isUnopened(entry.name)) return [{ path, content: undefined }]
  if (entry.isFile) {
    const content = await new Promise<File | undefined>(done =>
      (entry as FileSystemFileEntry).file(done, () => done(undefined)),
    )
    return [{ path, content }]
  }

  // readEntries returns the entries in batches.
  const reader = (entry as FileSystemDirectoryEntry).createReader()
  const found: ChosenFile[] = []
  for (;;) {
    const entries = await new Promise<FileSystemEntry[] | undefined>(done =>
      reader.readEntries(done, () => done(undefined)),
    )
    if (!entries) return [...found, { path, content: undefined }]
    if (entries.length === 0) return found
    for (const child of entries) found.push(...(await listEntry(child)))
  }
}
