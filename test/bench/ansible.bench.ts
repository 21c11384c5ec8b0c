/**
 * `check` on an Ansible project among unrelated playbooks. With `REPOSITORY=FOLDER`, also `check` on that folder
 * against parsing its YAML.
 */
import { resolve } from 'node:path'
import { writeProject, writeSharedRoles } from './ansible-folders.ts'
import { loadBenchTools, printRatio } from './measure.ts'

const { processorOf, processorOfCommand, rounds } = await loadBenchTools()

const check = (folder: string) => processorOfCommand(folder, ['check'])
const parse = (folder: string) => processorOf([resolve('tasks/bench/yaml-alone.mjs'), folder])
const measure = (ratio: () => number) => Array.from({ length: rounds }, ratio)

const [alone, among100, among500] = [writeProject(0), writeProject(100), writeProject(500)]
const parsing = 'parsing its YAML with `yaml`'
const growth = measure(() => check(among100) / check(alone))
printRatio('`check` on six nodes among 100 unrelated playbooks (CPU time)', 'the six nodes alone', growth)
const againstParsing = measure(() => check(among500) / parse(among500))
printRatio('`check` on six nodes among 500 unrelated playbooks (CPU time)', parsing, againstParsing)
const shared = writeSharedRoles()
const againstShared = measure(() => check(shared) / parse(shared))
printRatio('`check` on 30 inventories and 150 playbooks with shared roles (CPU time)', parsing, againstShared)
const { REPOSITORY: repository } = process.env
if (repository) {
  const ratios = measure(() => check(repository) / parse(repository))
  printRatio('`check` on a public Ansible repository (CPU time)', parsing, ratios)
}
