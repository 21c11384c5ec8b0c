/** Conformance runner for Kustomize: builds random overlays with Kustomize's own library, and compares the nodes. */
import { compareNodes, runOnProjects } from '../../../unit/deployments/compare-nodes.ts'
import { reportValueCounts } from '../conformance-summary.ts'
import { generateKustomizeProject } from './random-project.ts'

const [folder = '', program = '', option, countArgument] = process.argv.slice(2)
const count = option === '--count' ? Number(countArgument) : 300

const projects = Array.from({ length: count }, (_, index) => generateKustomizeProject(index + 1))
const counts = { total: 0, wrong: 0, unknown: 0 }
let [comparedCount, failedCount] = [0, 0]
for (const project of runOnProjects<{ output?: string; refused?: string }>(program, folder, projects, 'prod')) {
  const { output, refused } = project.result
  if (output === undefined) {
    if (process.env.VERBOSE) console.log(`  ${project.folder}: ${refused}`)
    continue
  }
  comparedCount++
  const wrong = compareNodes(project.files, [{ path: 'output.yaml', text: output }], counts)
  if (wrong.length > 0 && ++failedCount <= 20)
    console.log(`  ${project.folder}\n    ${wrong.slice(0, 3).join('\n    ')}`)
}
console.log(`  Kustomize rejects ${count - comparedCount} of ${count} projects`)
process.exit(reportValueCounts('Kustomize', comparedCount, counts) ? 0 : 1)
