/**
 * Tests the samples whose folders are the successive commits of a procedure. The first folder is the input, and the
 * plan generates the others. `npm run generate` rewrites them.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import type { PlanRequest } from '../../../../server/src/core/plans/procedure.ts'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { createClusterState, readSampleFiles, requirePlan } from '../plan-fixtures.ts'

interface PlanSample {
  readonly sample: string
  readonly initialFolder: string
  readonly name: string
  readonly request: Partial<PlanRequest>
  /** For each folder, the 1-based number of the step whose resulting files it contains. */
  readonly stepByFolder: Readonly<Record<string, number>>
}

const portoHosts = [1, 2, 3].map(n => ({ name: `db${n + 3}`, address: `10.30.2.1${n}`, rack: `r${n}` }))

const samples: readonly PlanSample[] = [
  {
    sample: 'adding-a-datacenter',
    initialFolder: '1-one-datacenter',
    name: 'add-datacenter',
    request: { datacenter: 'porto', hosts: portoHosts },
    stepByFolder: { '2-nodes-started': 2, '3-replicated': 3, '4-rebuilt': 4, '5-with-seeds': 5 },
  },
  {
    sample: 'rolling-upgrade',
    initialFolder: '1-before',
    name: 'upgrade',
    request: { to: '5.0' },
    stepByFolder: { '2-one-upgraded': 2, '3-all-upgraded': 4, '4-upgrading': 5, '5-finished': 6 },
  },
]

const indexByPath = (files: readonly SourceFile[]) => Object.fromEntries(files.map(({ path, text }) => [path, text]))

test.each(samples)(
  'samples/$sample matches the output of its plan (npm run generate)',
  ({ sample, initialFolder, name, request, stepByFolder }) => {
    const files = readSampleFiles(sample)
    const readSubfolder = (folder: string) =>
      files.flatMap(({ path, text }) =>
        path.startsWith(`${folder}/`) ? [{ path: path.slice(folder.length + 1), text }] : [],
      )
    const plan = requirePlan(name, request, createClusterState(readSubfolder(initialFolder)))
    for (const [folder, step] of Object.entries(stepByFolder)) {
      const generated = [...plan.steps[step - 1]!.after.snapshot.parsed.values()].map(({ file }) => file)
      if (process.env.UPDATE === '1')
        replaceFolder(join(import.meta.dirname, '../../../../samples', sample, folder), generated)
      else expect(indexByPath(readSubfolder(folder)), folder).toEqual(indexByPath(generated))
    }
  },
)

function replaceFolder(root: string, files: readonly SourceFile[]): void {
  rmSync(root, { recursive: true, force: true })
  for (const { path, text } of files) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
}
