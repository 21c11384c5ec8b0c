<!-- Runs Foretell in the browser on a pasted text, a sketch, a sample or the user's files. Nothing is uploaded. -->
<script lang="ts">
import { ref } from 'vue'
import type { TextFile } from './read-files.ts'

// The user's work outlives this component, so that it is still there after a link and Back. It may hold private keys,
// so it stays in the memory of the tab: a browser writes even its session storage to disk.
const sample = ref('one-sided-mesh')
const sketch = ref('east:3,west:3')
const files = ref<TextFile[]>([])
const unread = ref<readonly string[]>([])
const ignored = ref<readonly string[]>([])
const openPath = ref('')
const isEdited = ref(false)
</script>

<script setup lang="ts">
import { useData, withBase } from 'vitepress'
import { computed, nextTick, onMounted, onUnmounted, shallowRef, watch } from 'vue'
import type { CodeEditor } from './code-editor.ts'
import { type ChosenFile, listChosenFiles, listDroppedFiles } from './read-files.ts'

interface Place {
  file: string
  range: { start: { line: number; column: number }; end: { line: number; column: number } }
}
interface Finding extends Place {
  rule: string
  severity: string
  headline: string
  detail: string
  help: string
  id: string
  docs: string
  places?: Place[]
  related?: Place[]
  omittedRelated?: number
}
interface Result {
  sample: string
  explanation?: string
  problem?: string
  check: {
    findings: Finding[]
    summary: { files: number; nodes: number; clusters: number }
    coverage: { complete: boolean; notAnalyzed: { file: string; reason: string }[] }
  }
}

interface ReadFiles {
  files: readonly TextFile[]
  unread?: readonly string[]
  ignored?: readonly string[]
}

type Sketched = { ok: true; value: TextFile[] } | { ok: false; error: string }

const pasteChoice = 'paste'
const sketchChoice = 'sketch'
/** Foretell calls the file with this name "the pasted text". */
const pastedPath = '<pasted>'

const samples = shallowRef<{ name: string; title: string; files: TextFile[] }[]>([])
const isPasting = computed(() => sample.value === pasteChoice)
const sketchProblem = ref('')
const result = shallowRef<Result>()
/** The requests that the worker has yet to answer. Until it has, what the page shows is out of date. */
const pendingCount = ref(0)
const errorMessage = ref('')
const isDragging = ref(false)
const editorParent = ref<HTMLElement>()
const panel = ref<HTMLIFrameElement>()
const { isDark } = useData()
const current = computed(() => files.value.find(({ path }) => path === openPath.value))
/** An error or warning is also marked where its cause is, such as the RF that a workload fails on. */
const listPlaces = (finding: Finding): Place[] => [
  finding,
  ...(finding.places ?? []),
  ...(/error|warning/.test(finding.severity) ? (finding.related ?? []) : []),
]
const countOtherPlaces = (finding: Finding): number =>
  new Set(listPlaces(finding).map(({ file, range }) => `${file}:${range.start.line}`)).size - 1 + (finding.omittedRelated ?? 0)
const findings = computed(() => result.value?.check.findings ?? [])
const listMarks = (path: string): Finding[] =>
  findings.value.flatMap(finding => listPlaces(finding).flatMap(({ file, range }) => (file === path ? { ...finding, range } : [])))
const countFindings = (path: string): number => new Set(listMarks(path).map(({ id }) => id)).size
const hasFolder = computed(() => sample.value === '' && files.value.some(({ path }) => path.includes('/')))
const hasOwnWork = computed(() => (isEdited.value || sample.value === '') && files.value.some(({ text }) => text.trim() !== ''))
const mayDiscard = (): boolean =>
  !hasOwnWork.value || confirm(`This replaces your ${sample.value === '' ? 'files' : 'text'}, which the playground does not keep. Continue?`)
const listSome = (paths: readonly string[]) => paths.slice(0, 3).join(', ') + (paths.length > 3 ? ` and ${paths.length - 3} more` : '')
const pluralize = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`
const getRuleLink = ({ docs }: Finding) => withBase(docs.slice(docs.lastIndexOf('docs/rules/')).replace(/^(.*)\.md/, '/$1'))
let worker: Worker | undefined
let editor: CodeEditor | undefined
/** The last message for the what-if page, which may load after the worker has answered. */
let pageMessage: { clusters?: unknown; now?: object } = {}
/** New files open at their first finding, unless the user has chosen or edited one by then. */
let opensFirstFinding = false
let pendingChecks = 0
const listening = new AbortController()

function pasteExample() {
  const example = samples.value.find(({ name }) => name === 'running-cluster')
  const text = example?.files.find(({ path }) => path === 'cluster.txt')?.text
  loadFiles({ files: [{ path: pastedPath, text: text ?? '' }] })
}

/** The what-if page turns its verdict gray in any phase but `ready`. */
function changePanel(change: object) {
  pageMessage = { ...pageMessage, now: { cluster: '', lose: [], ...pageMessage.now, ...change } }
  updatePanel()
}

function ask(request: { kind: string; [field: string]: unknown }) {
  pendingCount.value++
  changePanel({ ...(request.kind === 'lose' && request), phase: 'asking' })
  worker?.postMessage(request)
}

function analyze(lose?: string[]) {
  const plainFiles = files.value.map(({ path, text }) => ({ path, text }))
  errorMessage.value = ''
  pendingChecks++
  ask({ kind: 'files', files: plainFiles, sample: sample.value, lose })
}

function loadFiles(read: ReadFiles) {
  files.value = read.files.map(file => ({ ...file })).sort((a, b) => (a.path < b.path ? -1 : 1))
  unread.value = read.unread ?? []
  ignored.value = read.ignored ?? []
  isEdited.value = false
  openPath.value = (files.value.find(({ path }) => path.endsWith('cassandra.yaml')) ?? files.value[0])?.path ?? ''
  opensFirstFinding = true
  result.value = undefined
  analyze([])
}

async function readOwnFiles(listing: Promise<readonly ChosenFile[]> | readonly ChosenFile[]) {
  if (!mayDiscard()) return
  pendingCount.value++
  changePanel({ phase: 'asking' })
  worker?.postMessage({ kind: 'read', chosen: await listing })
}

function loadOwnFiles(read: ReadFiles) {
  pendingCount.value--
  sample.value = ''
  loadFiles(read)
}

/** Gives a control its earlier value back if the user keeps their text. */
function change(event: Event, name: 'sample' | 'sketch') {
  const [control, model] = [event.target as HTMLInputElement, name === 'sample' ? sample : sketch]
  if (mayDiscard()) model.value = control.value
  else control.value = model.value
}

function loadSketch(sketched: Sketched) {
  if (sample.value !== sketchChoice) return
  sketchProblem.value = sketched.ok ? '' : sketched.error
  if (sketched.ok) loadFiles({ files: sketched.value })
}

function edit(text: string) {
  if (!current.value) return
  current.value.text = text
  isEdited.value = true
  opensFirstFinding = false
  analyze()
}

function markFindings() {
  editor?.mark(listMarks(openPath.value))
}

function openFile() {
  const file = current.value ?? { path: '', text: '' }
  editor?.open(file, isPasting.value ? 'Pasted text' : file.path)
  markFindings()
}

async function goTo({ file, range }: Finding, takesFocus = true) {
  if (!files.value.some(({ path }) => path === file)) return
  openPath.value = file
  await nextTick()
  editor?.select(range, takesFocus)
}

/** The what-if page takes its theme from the class that VS Code would give it. */
function updatePanel() {
  const page = panel.value?.contentWindow
  if (page?.document.body) page.document.body.className = isDark.value ? 'vscode-dark' : 'vscode-light'
  if (pageMessage.now) page?.postMessage(pageMessage, location.origin)
}

function forwardQuestion({ data, source }: MessageEvent) {
  if (source !== panel.value?.contentWindow) return
  if (data.kind === 'lose' || data.kind === 'break') ask(data)
  else if (data.kind === 'ask') analyze()
  else updatePanel()
}

function connectPanel() {
  acceptDrops(panel.value!.contentWindow!)
  updatePanel()
}

/** Takes files before the editor does, which would insert their text into the open file. */
function acceptDrops(target: Window) {
  const listen = (event: DragEvent) => {
    if (!event.dataTransfer?.types.includes('Files')) return
    event.preventDefault()
    event.stopPropagation()
    isDragging.value = event.type === 'dragover'
    if (event.type === 'drop') void readOwnFiles(listDroppedFiles(event.dataTransfer))
  }
  for (const type of ['dragover', 'dragleave', 'drop'] as const)
    target.addEventListener(type, listen, { capture: true, signal: listening.signal })
}

function choose(event: Event) {
  const input = event.target as HTMLInputElement
  if (input.files?.length) void readOwnFiles(listChosenFiles([...input.files]))

  // Otherwise the same files could not be chosen again after an edit.
  input.value = ''
}

function receive(data: Result | { sketched: Sketched } | { read: ReadFiles } | { page: typeof pageMessage }) {
  if ('read' in data) return loadOwnFiles(data.read)
  if ('sketched' in data) return loadSketch(data.sketched)
  if ('page' in data) {
    if (--pendingCount.value > 0) return
    pageMessage = data.page
    return updatePanel()
  }

  // Later files may be on their way, and findings about earlier ones must not open their places.
  if (--pendingChecks > 0) return
  result.value = data
  markFindings()
  if (opensFirstFinding && findings.value[0]) void goTo(findings.value[0], false)
  opensFirstFinding = false
}

function fail() {
  errorMessage.value = 'The analysis failed, or this browser does not support module workers.'
  pendingCount.value = pendingChecks = 0
  result.value = undefined
  changePanel({ phase: 'failed', problem: errorMessage.value })
}

watch(sample, name => {
  const chosen = samples.value.find(each => each.name === name)
  if (chosen) loadFiles(chosen)
  else if (name === pasteChoice) loadFiles({ files: [{ path: pastedPath, text: '' }] })
})
watch([sample, sketch], ([name, text]) => {
  if (name === sketchChoice) worker?.postMessage({ kind: 'sketch', sketch: text })
})
watch(current, openFile)
watch(isDark, updatePanel)

onMounted(async () => {
  window.addEventListener('message', forwardQuestion, { signal: listening.signal })
  window.addEventListener('beforeunload', event => hasOwnWork.value && event.preventDefault(), { signal: listening.signal })
  acceptDrops(window)
  // The frame may have loaded before this script.
  connectPanel()
  worker = new Worker(withBase('/worker.js'), { type: 'module' })
  worker.onmessage = ({ data }) => receive(data)
  worker.onerror = fail

  const { createCodeEditor } = await import('./code-editor.ts')
  editor = createCodeEditor(editorParent.value!, edit)
  openFile()
  if (files.value.length > 0) analyze([])

  samples.value = await (await fetch(withBase('/samples.json'))).json()
  if (files.value.length === 0) loadFiles(samples.value.find(({ name }) => name === sample.value) ?? { files: [] })
})
onUnmounted(() => {
  listening.abort()
  worker?.terminate()
  editor?.destroy()
})
</script>

<template>
  <div class="playground" :class="{ over: isDragging, pasting: isPasting }">
    <header>
      <h1>Playground</h1>
      <label>Input or sample
        <select :value="sample" @change="change($event, 'sample')">
          <option :value="pasteChoice">Paste a file, nodetool output or an error</option>
          <option :value="sketchChoice">Sketch a new cluster</option>
          <option v-if="sample === ''" value="">Your files</option>
          <option v-for="{ name, title } in samples" :key="name" :value="name">{{ title }}</option>
        </select>
      </label>
      <label v-if="sample === sketchChoice">Nodes per datacenter
        <input :value="sketch" @change="change($event, 'sketch')" class="sketch" spellcheck="false" :aria-invalid="sketchProblem !== ''" />
      </label>
      <div>
        or drop files anywhere, or
        <label class="own"><span>choose files</span><input type="file" multiple @change="choose" /></label>
        or
        <label class="own"><span>a folder</span><input type="file" aria-label="Choose a folder" webkitdirectory @change="choose" /></label>
      </div>
      <p>Your text and files stay in the browser and are not uploaded.</p>
      <p v-if="sample === sketchChoice && sketchProblem" role="alert">{{ sketchProblem }}</p>
      <p v-if="unread.length > 0" role="alert">
        These files were not checked, because they are unreadable or larger than 8 MiB: {{ listSome(unread) }}
      </p>
      <p v-if="ignored.length > 0">A .gitignore leaves out {{ listSome(ignored) }}.</p>
      <p v-if="hasFolder">A browser cannot follow symbolic links, so any files behind them were not checked.</p>
      <p v-if="errorMessage" role="alert">{{ errorMessage }}</p>
    </header>
    <p v-if="isPasting" class="file">Paste your text here:</p>
    <label v-else class="file">File
      <select v-model="openPath" @change="opensFirstFinding = false">
        <option v-for="{ path } in files" :key="path" :value="path">
          {{ path }}{{ countFindings(path) > 0 ? ` (${pluralize(countFindings(path), 'finding')})` : '' }}
        </option>
      </select>
    </label>
    <div ref="editorParent" class="editor" />
    <iframe ref="panel" title="What if" :src="withBase('/what-if.html')" @load="connectPanel" />
    <section aria-label="Findings" aria-live="polite" tabindex="0" :aria-busy="pendingCount > 0" :data-sample="result?.sample">
      <template v-if="result?.explanation">
        <template v-for="line in result.explanation.replaceAll('\\', '').replaceAll('**', '').split('\n')" :key="line">
          <h2 v-if="line.startsWith('### ')">{{ line.slice(4) }}</h2>
          <p v-else class="explanation">
            <component :is="index % 2 ? 'code' : 'span'" v-for="(part, index) in line.split('`')" :key="index">{{ part }}</component>
          </p>
        </template>
      </template>
      <template v-else-if="isPasting && !current?.text.trim()">
        <h2>Paste a cassandra.yaml, a wg0.conf, CQL, a manifest or an error</h2>
        <p>To see what fails if one more node goes down, run this on any node, and paste the whole output:</p>
        <p><code>nodetool status; nodetool describecluster; nodetool ring; nodetool info</code></p>
        <button type="button" class="example" :disabled="samples.length === 0" @click="pasteExample">
          Try an example
        </button>
      </template>
      <template v-else-if="result?.problem">
        <h2>Nothing was checked</h2>
        <p>{{ result.problem.replaceAll('`', '') }}</p>
      </template>
      <template v-else-if="result">
        <h2 v-if="findings.length > 0">{{ pluralize(findings.length, 'finding') }}</h2>
        <h2 v-else>{{ result.check.coverage.complete && unread.length === 0 ? 'No problems found' : 'The check is incomplete' }}</h2>
        <p class="quiet">{{ pluralize(result.check.summary.files, 'file') }}, {{ pluralize(result.check.summary.nodes, 'node') }}, {{ pluralize(result.check.summary.clusters, 'cluster') }}</p>
        <ol>
          <li v-for="finding in findings" :key="finding.id" :class="finding.severity">
            <button type="button" @click="goTo(finding)">
              <strong>{{ finding.severity }}</strong> {{ finding.file }}:{{ finding.range.start.line }}
            </button>
            <span v-if="countOtherPlaces(finding) > 0" class="quiet"> and {{ pluralize(countOtherPlaces(finding), 'more location') }}</span>
            <p><strong>{{ finding.headline }}</strong></p>
            <p><component :is="index % 2 ? 'code' : 'span'" v-for="(part, index) in finding.help.split('`')" :key="index">{{ part }}</component></p>
            <details v-if="finding.detail">
              <summary>Details</summary>
              <p><component :is="index % 2 ? 'code' : 'span'" v-for="(part, index) in finding.detail.split('`')" :key="index">{{ part }}</component></p>
            </details>
            <a :href="getRuleLink(finding)">{{ finding.rule }}</a>
          </li>
        </ol>
      </template>
      <p v-else-if="!errorMessage" class="quiet">Checking the files…</p>
      <p v-for="({ file, reason }, index) in result?.check.coverage.notAnalyzed" :key="index" class="quiet">
        Not analyzed in {{ file }}: {{ reason }}
      </p>
    </section>
  </div>
</template>

<style scoped>
.playground {
  display: grid;
  grid-template:
    "header header" auto
    "file panel" auto
    "editor panel" minmax(0, 1fr)
    "findings panel" minmax(0, 1fr) / minmax(0, 2fr) minmax(0, 3fr);
  gap: 0.5rem 0.75rem;
  height: calc(100vh - var(--vp-nav-height));
  padding: 1rem;
}
.explanation { margin-bottom: 0.4rem; }
.example { margin-top: 0.75rem; border: 1px solid var(--vp-c-border); border-radius: 4px; padding: 0.15rem 0.6rem; }
.over { outline: 3px dashed var(--vp-c-brand-1); outline-offset: -6px; }
header { grid-area: header; display: flex; flex-wrap: wrap; gap: 0.5rem 1.25rem; align-items: baseline; }
h1 { font-size: 1.3rem; font-weight: 600; }
h2 { font-size: 1rem; font-weight: 600; margin: 0.75rem 0 0.25rem; }
header p, .quiet { color: var(--vp-c-text-2); font-size: 0.85rem; }
header [role="alert"] { color: var(--vp-c-danger-1); }
select, .sketch { max-width: min(60vw, 26rem); appearance: auto; border: 1px solid var(--vp-c-border); border-radius: 4px; padding: 0.15rem 0.4rem; margin-left: 0.3rem; background: var(--vp-c-bg); color: var(--vp-c-text-1); }
.own span { text-decoration: underline; cursor: pointer; }
.own input { position: absolute; width: 1px; height: 1px; opacity: 0; }
.own:focus-within span { outline: 2px solid var(--vp-c-brand-1); }
.file { grid-area: file; font-size: 0.9rem; }
.editor, iframe { width: 100%; height: 100%; overflow: hidden; border: 1px solid var(--vp-c-border); border-radius: 6px; }
.editor { grid-area: editor; }
iframe { grid-area: panel; }
section { grid-area: findings; overflow: auto; }
/* Most answers come sooner, and the list would flicker. */
section[aria-busy="true"] { filter: grayscale(1); opacity: 0.6; transition: filter 0s 0.2s, opacity 0s 0.2s; }
header select { width: 26rem; text-overflow: ellipsis; }
header label { max-width: 100%; white-space: nowrap; }
li { border-left: 3px solid var(--vp-c-text-3); padding: 0.1rem 0 0.1rem 0.7rem; margin: 0.8rem 0; font-size: 0.9rem; }
li.error { border-color: var(--vp-c-danger-1); }
li.warning { border-color: var(--vp-c-warning-1); }
li button { font-size: 0.85rem; text-align: left; }
li summary { margin: 0; font-size: 0.8rem; color: var(--vp-c-text-2); cursor: pointer; }
li a { font-size: 0.8rem; color: var(--vp-c-brand-1); }
@media (max-width: 60rem) {
  .playground { grid-template: "header" auto "panel" 80vh "file" auto "editor" 50vh "findings" auto / minmax(0, 1fr); height: auto; }
  .playground.pasting { grid-template: "header" auto "file" auto "editor" 30vh "findings" auto "panel" 80vh / minmax(0, 1fr); }
}
</style>
