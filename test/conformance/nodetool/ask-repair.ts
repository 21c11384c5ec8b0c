/** Asks nodetool 5.0 about the commands in the first column of repair.tsv. With UPDATE=1, records its answers. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { delimiter } from 'node:path'

export function askAboutRepairs(jars: string, settingsFolder: string): void {
  const path = 'test/conformance/nodetool/repair.tsv'
  const recorded = readFileSync(path, 'utf8')
  const input = recorded.replace(/\t.*/g, '')
  const classPath = [settingsFolder, `${jars}/*`].join(delimiter)
  const words = ['@tasks/catalogue/java-flags.txt', '-cp', classPath, 'tasks/catalogue/AskRepair.java']
  const answers = execFileSync('java', words, { input, encoding: 'utf8' })
  if (process.env.UPDATE) writeFileSync(path, answers)
  else if (answers !== recorded)
    throw new Error(`${path} differs. UPDATE=1 npm run conformance -- nodetool rewrites it.`)
}
