/**
 * End to end: packs the extension, installs it in a real VS Code, and runs the scenarios there; `-- changes` runs those
 * whose names hold a word. Pictures are in `.cache/e2e/screenshots`; with UPDATE=1 those of the documentation are taken
 * from them.
 */

import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { loadSources } from '../../tasks/load-sources.mjs'
import { startEditor } from './editor.mjs'
import { installTools } from './install-tools.mjs'
import { brokenCluster } from './scenarios/broken-cluster.mjs'
import { changes } from './scenarios/changes.mjs'
import { comparison, comparisonWithFolder, editSinceMain } from './scenarios/comparison.mjs'
import { course } from './scenarios/course.mjs'
import { twoFolders } from './scenarios/folders.mjs'
import { inThemes, numbersOnPage, whatIfPage } from './scenarios/scale-and-themes.mjs'
import { webHost } from './scenarios/web-host.mjs'
import { writeSmallPicture } from './small-picture.mjs'
import { setStage } from './stage.mjs'

const here = import.meta.dirname
const root = join(here, '../..')
const cache = join(root, '.cache/e2e')
const pictures = join(cache, 'screenshots')
const workspaces = join(cache, 'workspaces')
const vsix = join(cache, 'foretell.vsix')
const words = process.argv.slice(2).filter(word => !word.startsWith('-'))

/** Pictures of the documentation, and the step that they show. */
const documentationPictures = {
  hover: 'keyspace-hover',
  warning: 'rf-warning',
  'broken-route': 'broken-route',
  'lost-site': 'without-dublin',
  simulate: 'panel-with-remedy',
  'panel-faults': 'panel-faults',
  'panel-timeline': 'panel-timeline',
  'panel-ring': 'panel-ring',
  'panel-forty': 'panel-forty',
  comparison: 'comparison',
  sketch: 'first-sketch',
  typo: 'misspelled-datacenter',
}

/** Longer than any good scenario, and than installing the tools. It starts again with each scenario. */
const patience = setTimeout(() => abort('no result after 12 minutes'), 12 * 60_000)
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => abort(signal))

/** VS Code runs in its own process group, and would outlive this process. */
async function abort(reason) {
  console.error(`Stopped: ${reason}`)
  await editor?.stop()
  process.exit(1)
}

const copyOf = source => folder => cpSync(join(root, source), folder, { recursive: true })
const mesh = (nodes, peers) => folder => {
  const written = spawnSync(tools.node, [join(here, 'write-mesh.mjs'), folder, nodes, peers], { encoding: 'utf8' })
  if (written.status !== 0) throw new Error(written.stderr)
}
const edited = folder => {
  copyOf('samples/two-datacenters')(folder)
  cpSync(folder, `${folder}-before`, { recursive: true })
  createRepository(folder)
  editSinceMain(folder)
}
const inWeb = {
  'remote.extensionKind': { 'foretell.foretell': ['web'] },
  'workbench.colorTheme': 'Default Light Modern',
}

const { createRepository, withholdRepository } = await loadSources('test/e2e/repository.ts')
const { clusterView, emptyState, planWizard, writeDownNode } = await loadSources('test/e2e/scenarios/cluster-view.ts')
const { headComparison } = await loadSources('test/e2e/scenarios/head-comparison.ts')
const { clientFiles, nodetoolOutput, pastedOutput } = await loadSources('test/e2e/scenarios/live-cluster.ts')
const { queries, writeQueryWorkspace } = await loadSources('test/e2e/scenarios/queries.ts')
const { typo, writeTypoWorkspace } = await loadSources('test/e2e/scenarios/typo.ts')
const { remedies, writeRfTwo } = await loadSources('test/e2e/scenarios/remedies.ts')
const { applications, writeApplications } = await loadSources('test/e2e/scenarios/applications.ts')
const wireguard = await loadSources('test/e2e/scenarios/wireguard.ts')
const { statements, writeStatements } = await loadSources('test/e2e/scenarios/statements.ts')
const {
  askAboutProduction,
  nothingToSimulate,
  schemaAlone,
  stateTheCluster,
  writeDevelopmentSchema,
  writeSchema,
  writeTable,
} = await loadSources('test/e2e/scenarios/schema-alone.ts')
const { gettingStarted, mendRoute } = await loadSources('test/e2e/scenarios/getting-started.ts')
const code = await loadSources('test/e2e/scenarios/service-code.ts')
const oneFile = await loadSources('test/e2e/scenarios/one-file.ts')
const controls = await loadSources('test/e2e/scenarios/panel-controls.ts')
const atBothWidths = (run, nodes) => async stage => {
  const themes = { modules: tools.modules, nodes, in: ['dark', 'light', 'contrast'] }
  await run(stage)
  await inThemes(stage, themes)
  await stage.editor.runCommand('View: New Editor Group to the Left')
  await inThemes({ ...stage, picture: name => stage.picture(`half-${name}`) }, themes)
}
const panel = await loadSources('test/e2e/scenarios/panel.ts')
const panelMap = await loadSources('test/e2e/scenarios/panel-map.ts')
const panelFaults = await loadSources('test/e2e/scenarios/panel-faults.ts')
const deployments = await loadSources('test/e2e/scenarios/deployments.ts')
const fixtures = await loadSources('test/e2e/scenarios/deployment-workspaces.ts')
const walkthrough = await loadSources('test/e2e/scenarios/walkthrough.ts')
const firstLook = await loadSources('test/e2e/scenarios/first-look.ts')
const firstLookIn = theme => ({
  write: firstLook.write,
  run: stage => firstLook.run(stage, () => inThemes(stage, { modules: tools.modules, nodes: 6, in: [theme] })),
})
const inLight = { 'workbench.colorTheme': 'Default Light Modern' }
const forPictures = {
  'editor.padding.top': 12,
  'editor.occurrencesHighlight': 'off',
  'editor.renderLineHighlight': 'none',
}
const restricted = { 'security.workspace.trust.enabled': true }

/**
 * Each with a trusted folder of its own. `write` makes it, and may answer with what is to be opened instead. Its files
 * are then committed.
 */
const scenarios = {
  // VS Code remembers the steps that are done, and other scenarios do some of them.
  'walkthrough-order': { ...walkthrough },
  'walkthrough-question': { ...walkthrough, run: walkthrough.startAtQuestion },
  'walkthrough-pages-dark': { write: () => undefined, run: walkthrough.lookAtPages },
  'walkthrough-pages-light': { write: () => undefined, settings: inLight, run: walkthrough.lookAtPages },
  'unrelated-project': { write: fixtures.writeUnrelatedProject, run: deployments.unrelatedProject },
  'mere-name': { write: fixtures.writeUnrelatedProject, run: deployments.mereName },
  'deployment-compose': { write: fixtures.writeCompose, run: deployments.composeWorkspace },
  'deployment-k8ssandra': { write: fixtures.writeK8ssandra, settings: inLight, run: deployments.k8ssandraWorkspace },
  'deployment-ansible': { write: fixtures.writeAnsible, run: deployments.ansibleWorkspace },
  'broken-cluster': { write: copyOf('test/e2e/workspace'), run: brokenCluster },
  changes: { write: copyOf('test/e2e/workspace'), run: changes },
  comparison: { write: edited, run: comparison },
  course: { write: folder => mkdirSync(join(folder, 'lessons')), run: course },
  'head-comparison': { write: copyOf('samples/two-datacenters'), settings: restricted, run: headComparison },
  'plan-wizard': {
    write: copyOf('samples/two-datacenters'),
    async run(stage) {
      await planWizard(stage)
      await inThemes(stage, { modules: tools.modules, nodes: 6, in: ['light', 'dark'] })
    },
  },
  'panel-quorum': { write: copyOf('samples/lost-quorum'), run: panel.lostQuorum },
  'panel-map': {
    write: panelMap.writeMesh,
    run: stage =>
      panelMap.useMap(stage, () =>
        inThemes(stage, { modules: tools.modules, nodes: 6, in: ['light', 'contrast', 'dark'] }),
      ),
  },
  'panel-faults': {
    write: panelFaults.write,
    run: stage =>
      panelFaults.mendWithButtons(stage, () =>
        inThemes(stage, { modules: tools.modules, nodes: 6, in: ['light', 'contrast', 'dark'] }),
      ),
  },
  'panel-forty': { write: mesh(40, 39), run: panelMap.loseRackOfForty },
  'panel-beside': {
    write: copyOf('samples/lost-quorum'),
    async run(stage) {
      await panel.editBesidePanel(stage)
      await inThemes(stage, { modules: tools.modules, nodes: 6, in: ['dark', 'light', 'contrast'] })
    },
  },
  'panel-paste': {
    write: () => undefined,
    async run(stage) {
      await panel.pasteWithDownNode(stage)
      await inThemes(stage, { modules: tools.modules, nodes: 6, in: ['dark', 'light', 'contrast'] })
      await panel.enterReplication(stage)
    },
  },
  'panel-network': {
    write(folder) {
      copyOf('samples/two-datacenters')(folder)
      panel.writeQuorumClients(folder)
    },
    settings: inLight,
    run: panel.networkFailures,
  },
  'panel-controls': { write: controls.writeSchema, settings: { 'git.enabled': true }, run: controls.stateAndTry },
  'panel-ring': { write: controls.writeTokens, run: atBothWidths(controls.selectRange, 5) },
  'panel-sixty': { write: controls.writeSchema, run: atBothWidths(controls.growToSixty, 60) },
  'help-dark': { write: copyOf('samples/two-datacenters'), run: oneFile.helpInView },
  'help-light': { write: copyOf('samples/two-datacenters'), settings: inLight, run: oneFile.helpInView },
  'code-alone': { write: code.writeCodeAlone, run: code.codeAlone },
  'code-two-clients': { write: code.writeTwoClients, settings: inLight, run: code.twoClients },
  queries: { write: writeQueryWorkspace, run: queries },
  'schema-typing': { ...(await loadSources('test/e2e/scenarios/schema-typing.ts')) },
  dependencies: { ...(await loadSources('test/e2e/scenarios/dependencies.ts')) },
  choices: { ...(await loadSources('test/e2e/scenarios/choices.ts')) },
  'lost-site': { ...(await loadSources('test/e2e/scenarios/lost-site.ts')) },
  'committed-files': { ...(await loadSources('test/e2e/scenarios/committed-files.ts')) },
  'file-walk': { ...(await loadSources('test/e2e/scenarios/file-walk.ts')) },
  'new-cluster': { ...(await loadSources('test/e2e/scenarios/new-cluster.ts')) },
  'first-look-dark': firstLookIn('dark'),
  'first-look-light': { ...firstLookIn('light'), settings: inLight },
  'schema-alone': { write: writeSchema, run: schemaAlone },
  'stated-cluster': { write: writeSchema, settings: { 'git.enabled': true }, run: stateTheCluster },
  'schema-one-host': { write: copyOf('samples/one-host'), settings: forPictures, run: gettingStarted },
  readme: { write: copyOf('samples/site-gateways'), run: mendRoute },
  'production-file': { ...(await loadSources('test/e2e/scenarios/production-file.ts')) },
  'selected-keyspace': { ...(await loadSources('test/e2e/scenarios/selected-keyspace.ts')) },
  'typed-question': { ...(await loadSources('test/e2e/scenarios/typed-question.ts')) },
  ...(await loadSources('test/e2e/scenarios/edit-plans.ts')).scenarios,
  ...(await loadSources('test/e2e/scenarios/plan-fields.ts')).scenarios,
  ...(await loadSources('test/e2e/scenarios/start-list.ts')).scenarios,
  'broken-quorum': { ...(await loadSources('test/e2e/scenarios/broken-quorum.ts')) },
  'schema-production': { write: writeDevelopmentSchema, run: askAboutProduction },
  'schema-missing': { write: writeTable, run: nothingToSimulate },
  typo: { write: writeTypoWorkspace, run: typo },
  'first-draft': { ...(await loadSources('test/e2e/scenarios/first-draft.ts')) },
  'first-start': { ...(await loadSources('test/e2e/scenarios/first-start.ts')) },
  'copied-hosts': { ...(await loadSources('test/e2e/scenarios/copied-hosts.ts')) },
  'typo-six-mistakes': { ...(await loadSources('test/e2e/scenarios/mistakes.ts')) },
  'six-mistakes-light': { ...(await loadSources('test/e2e/scenarios/mistakes.ts')), settings: inLight },
  remedies: { write: writeRfTwo, run: remedies },
  'live-applications': { write: writeApplications, run: applications },
  'wireguard-peers': { write: wireguard.writePeerlessNodes, run: wireguard.fillInMesh },
  'wireguard-route': { write: wireguard.writeBrokenRoute, run: wireguard.repairRoute },
  statements: { write: writeStatements, run: statements },
  'cluster-view': {
    write(folder) {
      copyOf('samples/two-datacenters')(folder)
      writeDownNode(folder)
    },
    settings: inLight,
    run: clusterView,
  },
  'empty-state': {
    write(folder) {
      mkdirSync(join(folder, 'samples'))
      writeFileSync(join(folder, 'notes.txt'), 'Buy milk\n')
      withholdRepository(folder)
    },
    run: emptyState,
  },
  // VS Code restores the editors of a window without a folder, so this must not come before `empty-state`.
  'no-folder': { write: oneFile.writeLooseFiles, run: oneFile.withoutFolder },
  'two-folders': {
    write(folder) {
      copyOf('test/e2e/workspace')(join(folder, 'shop'))
      copyOf('samples/failover')(join(folder, 'store'))
      const file = join(folder, 'both.code-workspace')
      writeFileSync(file, JSON.stringify({ folders: [{ path: 'shop' }, { path: 'store' }] }))
      return file
    },
    run: twoFolders,
  },
  'live-output': { write: copyOf('samples/running-cluster'), run: nodetoolOutput },
  'live-paste': { write: () => undefined, run: pastedOutput },
  'live-typing': {
    write(folder) {
      fixtures.writeCompose(folder)
      fixtures.writeK8ssandra(folder)
    },
    run: deployments.typeNewKeys,
  },
  'live-clients': { write: copyOf('samples/failover'), run: clientFiles },
  numbers: { write: copyOf('samples/two-hours-apart'), run: stage => numbersOnPage(stage, tools.modules) },
  '3-nodes': {
    write: writeRfTwo,
    run: stage =>
      whatIfPage(stage, { modules: tools.modules, nodes: 3, lose: [/^node db1/], in: ['dark', 'light', 'contrast'] }),
  },
  '60-nodes': {
    write: mesh(60, 59),
    run: stage =>
      whatIfPage(stage, {
        modules: tools.modules,
        nodes: 60,
        lose: [/^node db1,/, /^node db2,/],
        in: ['dark', 'light', 'contrast', 'light-contrast'],
      }),
  },
  '1000-nodes': {
    write: mesh(1000, 12),
    run: stage =>
      whatIfPage(stage, {
        modules: tools.modules,
        nodes: 1000,
        lose: [/^node db1,/],
        in: ['dark', 'light', 'contrast'],
      }),
  },
  'web-host': { write: copyOf('test/e2e/workspace'), settings: inWeb, run: webHost },
  'web-comparison': { write: edited, settings: inWeb, run: comparisonWithFolder },
}

const passed = []
const isAsked = name => words.length === 0 || words.some(word => name.includes(word))
const failed = []
const retried = []
let editor
let tools
try {
  for (const path of [pictures, workspaces]) rmSync(path, { recursive: true, force: true })
  mkdirSync(pictures, { recursive: true })
  console.log('tools')
  tools = installTools(cache)
  if (!process.argv.includes('--no-build')) node('tasks/build.mjs')
  console.log('package')
  node('tasks/package.mjs', vsix)
  if (isAsked('other-editors')) {
    console.log('other-editors')
    const asked = spawnSync(process.execPath, [join(here, 'other-editors.mjs')], { cwd: root, stdio: 'inherit' })
    if (asked.status === 0) passed.push('other-editors')
    else failed.push('other-editors')
  }
  editor = await startEditor(tools, { cache, vsix })
  for (const [name, { write, settings, run }] of Object.entries(scenarios)) {
    if (!isAsked(name)) continue
    // VS Code sometimes drops a key press while it redraws a widget. In CI, two scenarios may try again.
    for (const attempt of [name, `${name}-again`]) {
      console.log(`${attempt} (at ${Math.round(process.uptime())} s)`)
      patience.refresh()
      const folder = join(workspaces, attempt)
      mkdirSync(folder, { recursive: true })
      try {
        const opened = write(folder) ?? folder
        createRepository(folder)
        await editor.open(opened, settings)
        await run(setStage(editor, folder, { pictures, name: attempt, passed }))
        break
      } catch (error) {
        console.error(`  failed: ${error instanceof Error ? error.message : error}`)
        const mayRetry = attempt === name && process.env.CI && retried.push(name) <= 2
        if (mayRetry) continue
        failed.push(name)
        break
      }
    }
  }
  if (process.env.UPDATE)
    for (const [name, picture] of Object.entries(documentationPictures)) {
      const taken = readdirSync(pictures).find(file => file.endsWith(`-${picture}.png`))
      if (taken)
        await writeSmallPicture(editor.page.context(), join(pictures, taken), join(root, 'docs/images', `${name}.webp`))
    }
} catch (error) {
  failed.push('the editor')
  console.error(`failed: ${error instanceof Error ? error.message : error}`)
} finally {
  if (failed.length > 0 && process.env.FORETELL_E2E_LOG && editor) console.error(editor.log.join(''))
  await editor?.stop()
  clearTimeout(patience)
}
console.log(`${passed.length} steps passed, ${failed.length} scenarios failed in ${Math.round(process.uptime())} s`)
if (retried.length > 0) console.log(`Failed at first: ${retried.join(' ')}`)
if (failed.length > 0) console.log(`Failed: ${failed.join(' ')}`)
console.log(`Screenshots are in ${pictures}`)
process.exitCode = failed.length > 0 ? 1 : 0

function node(...args) {
  const result = spawnSync(process.execPath, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] })
  if (result.status !== 0) throw new Error(`${args.join(' ')} failed`)
}
