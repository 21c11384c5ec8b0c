/** The real Python driver, for labs whose client must find the nodes and retry as an application does. */
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'

/** Installs the driver into .cache/ unless it is there, and returns the folder for PYTHONPATH. */
export function installPythonDriver(): string {
  const folder = resolve('.cache/lab/python-driver')
  if (!existsSync(join(folder, 'cassandra')))
    execFileSync('python3', ['-m', 'pip', 'install', '--quiet', `--target=${folder}`, 'cassandra-driver==3.30.1'])
  return folder
}
