<!-- Runs Foretell in the browser on pasted nodetool output, a sketch, a sample or the user's files. Nothing is uploaded. -->
<script setup lang="ts">
import { useData, withBase } from 'vitepress'
import { computed, nextTick, onMounted, onUnmounted, ref, shallowRef, watch } from 'vue'
import type { CodeEditor } from './code-editor.ts'

interface File {
  path: string
  text: string
}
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
  related?: Place[]
}
interface Result {
  sample: string
  explanation?: string
  check: {
    findings: Finding[]
    summary: { files: number; nodes: number; clusters: number }
    coverage: { complete: boolean; notAnalyzed: { file: string; reason: string }[] }
  }
}

type Sketched = { ok: true; value: File[] } | { ok: false; error: string }

const pasteChoice = 'paste'
const sketchChoice = 'sketch'
/** Foretell calls the file with this name "the pasted text". */
const pastedPath = '<pasted>'

/** The playground opens on this sample, with this failure and the file that has the mistake. */
const opening = { sample: 'lost-quorum', lose: ['node:db1'], path: 'schema.cql' }

const samples = shallowRef<{ name: string; files: File[] }[]>([])
const sample = ref(opening.sample)
const isPasting = computed(() => sample.value === pasteChoice)
const sketch = ref('east:3,west:3')
const sketchProblem = ref('')
const files = ref<File[]>([])
const openPath = ref('')
const firstPath = ref('')
const result = shallowRef<Result>()
const errorMessage = ref('')
const isDragging = ref(false)
const editorParent = ref<HTMLElement>()
const panel = ref<HTMLIFrameElement>()
const { isDark } = useData()
const current = computed(() => files.value.find(({ path }) => path === openPath.value))
/** An error or warning is also marked where its cause is, such as the RF that a workload fails on. */
const findPlace = (finding: Finding, path: string): Place | undefined =>
  [finding, ...(/error|warning/.test(finding.severity) ? (finding.related ?? []) : [])].find(({ file }) => file === path)
/** The findings about the file that opened first come first. */
const findings = computed(() => {
  const rank = (finding: Finding) => (findPlace(finding, firstPath.value) ? 0 : 1)
  return (result.value?.check.findings ?? []).toSorted((a, b) => rank(a) - rank(b))
})
const listMarks = (path: string): Finding[] =>
  findings.value.flatMap(finding => {
    const place = findPlace(finding, path)
    return place ? { ...finding, range: place.range } : []
  })
const pluralize = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`
const getRuleLink = ({ docs }: Finding) => withBase(docs.slice(docs.lastIndexOf('docs/rules/')).replace(/^(.*)\.md/, '/$1'))
let worker: Worker | undefined
let editor: CodeEditor | undefined
/** The last message for the what-if page, which may load after the worker has answered. */
let pageMessage = {}

function pasteExample() {
  const example = samples.value.find(({ name }) => name === 'running-cluster')
  const text = example?.files.find(({ path }) => path === 'cluster.txt')?.text
  loadFiles([{ path: pastedPath, text: text ?? '' }])
}

function analyze(lose?: string[]) {
  const plainFiles = files.value.map(({ path, text }) => ({ path, text }))
  worker?.postMessage({ kind: 'files', files: plainFiles, sample: sample.value, lose })
}

function loadFiles(newFiles: readonly File[]) {
  const isOpening = sample.value === opening.sample
  files.value = newFiles.map(file => ({ ...file })).sort((a, b) => (a.path < b.path ? -1 : 1))
  const first = files.value.find(({ path }) => path.endsWith(isOpening ? opening.path : 'cassandra.yaml'))
  openPath.value = (first ?? files.value[0])?.path ?? ''
  firstPath.value = openPath.value
  result.value = undefined
  analyze(isOpening ? opening.lose : [])
}

function loadSketch(sketched: Sketched) {
  if (sample.value !== sketchChoice) return
  sketchProblem.value = sketched.ok ? '' : sketched.error
  if (sketched.ok) loadFiles(sketched.value)
}

function edit(text: string) {
  current.value!.text = text
  analyze()
}

function markFindings() {
  editor?.mark(listMarks(openPath.value))
}

async function goTo({ file, range }: Finding) {
  openPath.value = file
  await nextTick()
  editor?.select(range)
}

/** The what-if page takes its theme from the class that VS Code would give it. */
function updatePanel(message: object) {
  const page = panel.value?.contentWindow
  if (page?.document.body) page.document.body.className = isDark.value ? 'vscode-dark' : 'vscode-light'
  if ('now' in message) page?.postMessage(message, location.origin)
}

function forwardQuestion({ data, source }: MessageEvent) {
  if (source !== panel.value?.contentWindow) return
  if (data.kind === 'lose' || data.kind === 'break') worker?.postMessage(data)
  else updatePanel(pageMessage)
}

async function readEntry(entry: FileSystemEntry): Promise<File[]> {
  if (entry.isFile) {
    const file = await new Promise<globalThis.File>((done, failed) => (entry as FileSystemFileEntry).file(done, failed))
    return file.size > 2 ** 20 ? [] : [{ path: entry.fullPath.replace(/^\//, ''), text: await file.text() }]
  }
  if (/^(?:\.git|node_modules)$/.test(entry.name)) return []
  const reader = (entry as FileSystemDirectoryEntry).createReader()
  const found: File[] = []
  for (;;) {
    // readEntries returns the entries in batches.
    const entries = await new Promise<FileSystemEntry[]>((done, failed) => reader.readEntries(done, failed))
    if (entries.length === 0) return found
    for (const child of entries) found.push(...(await readEntry(child)))
  }
}

async function drop(event: DragEvent) {
  isDragging.value = false
  const entries = [...(event.dataTransfer?.items ?? [])].flatMap(item => item.webkitGetAsEntry() ?? [])
  const newFiles = (await Promise.all(entries.map(readEntry))).flat()
  if (newFiles.length === 0) return
  sample.value = ''
  loadFiles(newFiles)
}

async function choose(event: Event) {
  const chosen = [...((event.target as HTMLInputElement).files ?? [])]
  if (chosen.length === 0) return
  sample.value = ''
  loadFiles(
    await Promise.all(
      chosen.map(async file => ({ path: file.webkitRelativePath || file.name, text: await file.text() })),
    ),
  )
}

watch(sample, name => {
  const chosen = samples.value.find(each => each.name === name)
  if (chosen) loadFiles(chosen.files)
  else if (name === pasteChoice) loadFiles([{ path: pastedPath, text: '' }])
})
watch([sample, sketch], ([name, text]) => {
  if (name === sketchChoice) worker?.postMessage({ kind: 'sketch', sketch: text })
})
watch(current, file => {
  if (file) editor?.open(file, isPasting.value ? 'Output of nodetool' : file.path)
  markFindings()
})
watch(isDark, () => updatePanel({}))

onMounted(async () => {
  window.addEventListener('message', forwardQuestion)
  worker = new Worker(withBase('/worker.js'), { type: 'module' })
  worker.onmessage = ({ data }: MessageEvent<Result | { sketched: Sketched } | { page: { clusters?: unknown; now: unknown } }>) => {
    if ('sketched' in data) return loadSketch(data.sketched)
    if ('page' in data) {
      const { clusters, now } = data.page
      pageMessage = { ...pageMessage, ...(clusters ? { clusters } : {}), now }
      updatePanel(data.page)
      return
    }
    result.value = data
    markFindings()
  }
  worker.onerror = () => {
    errorMessage.value = 'The analysis failed, or this browser does not support module workers.'
  }
  const { createCodeEditor } = await import('./code-editor.ts')
  editor = createCodeEditor(editorParent.value!, edit)
  samples.value = await (await fetch(withBase('/samples.json'))).json()
  loadFiles(samples.value.find(({ name }) => name === sample.value)?.files ?? [{ path: pastedPath, text: '' }])
})
onUnmounted(() => {
  window.removeEventListener('message', forwardQuestion)
  worker?.terminate()
  editor?.destroy()
})
</script>

<template>
  <div class="playground" :class="{ over: isDragging }" @dragover.prevent="isDragging = true" @dragleave="isDragging = false" @drop.prevent="drop">
    <header>
      <h1>Playground</h1>
      <label>Input or sample
        <select v-model="sample">
          <option :value="pasteChoice">paste nodetool output or an error</option>
          <option :value="sketchChoice">sketch a new cluster</option>
          <option v-if="sample === ''" value="">Your files</option>
          <option v-for="{ name } in samples" :key="name" :value="name">{{ name.replaceAll('-', ' ') }}</option>
        </select>
      </label>
      <label v-if="sample === sketchChoice">Nodes per datacenter
        <input v-model.lazy="sketch" class="sketch" spellcheck="false" :aria-invalid="sketchProblem !== ''" />
      </label>
      <label class="own">or drop a folder here, or <span>choose one</span>
        <input type="file" webkitdirectory multiple @change="choose" />
      </label>
      <p>Your text and files stay in the browser and are not uploaded.</p>
      <p v-if="sample === sketchChoice && sketchProblem" role="alert">{{ sketchProblem }}</p>
      <p v-if="errorMessage" role="alert">{{ errorMessage }}</p>
    </header>
    <label v-if="!isPasting" class="file">File
      <select v-model="openPath">
        <option v-for="{ path } in files" :key="path" :value="path">
          {{ path }}{{ listMarks(path).length > 0 ? ` (${pluralize(listMarks(path).length, 'finding')})` : '' }}
        </option>
      </select>
    </label>
    <div ref="editorParent" class="editor" />
    <iframe ref="panel" title="What if" :src="withBase('/what-if.html')" @load="updatePanel(pageMessage)" />
    <section aria-label="Findings" aria-live="polite" tabindex="0" :data-sample="result?.sample">
      <template v-if="isPasting && result?.explanation">
        <template v-for="line in result.explanation.replaceAll('\\', '').replaceAll('**', '').split('\n')" :key="line">
          <h2 v-if="line.startsWith('### ')">{{ line.slice(4) }}</h2>
          <p v-else class="explanation">
            <component :is="index % 2 ? 'code' : 'span'" v-for="(part, index) in line.split('`')" :key="index">{{ part }}</component>
          </p>
        </template>
      </template>
      <template v-else-if="isPasting && !result?.check.summary.nodes && !result?.check.findings.length">
        <h2 v-if="current?.text.trim()">This text lists no Cassandra nodes</h2>
        <h2 v-else>What fails now, and what if one more node goes down?</h2>
        <p>Run this on any node, and paste the whole output:</p>
        <p><code>nodetool status; nodetool describecluster; nodetool ring; nodetool info</code></p>
        <button type="button" class="example" :disabled="samples.length === 0" @click="pasteExample">
          Try an example
        </button>
      </template>
      <template v-else-if="result">
        <h2 v-if="result.check.findings.length === 0 && result.check.coverage.complete">No problems found</h2>
        <h2 v-else>{{ pluralize(result.check.findings.length, 'finding') }}</h2>
        <p class="quiet">{{ pluralize(result.check.summary.files, 'file') }}, {{ pluralize(result.check.summary.nodes, 'node') }}, {{ pluralize(result.check.summary.clusters, 'cluster') }}</p>
        <ol>
          <li v-for="finding in findings" :key="finding.id" :class="finding.severity">
            <button type="button" @click="goTo(finding)">
              <strong>{{ finding.severity }}</strong> {{ finding.file }}:{{ finding.range.start.line }}
            </button>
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
      <p v-else class="quiet">Checking the files…</p>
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
select, .sketch { max-width: 80%; appearance: auto; border: 1px solid var(--vp-c-border); border-radius: 4px; padding: 0.15rem 0.4rem; margin-left: 0.3rem; background: var(--vp-c-bg); color: var(--vp-c-text-1); }
.own span { text-decoration: underline; cursor: pointer; }
.own input { position: absolute; width: 1px; height: 1px; opacity: 0; }
.own:focus-within span { outline: 2px solid var(--vp-c-brand-1); }
.file { grid-area: file; font-size: 0.9rem; }
.editor, iframe { width: 100%; height: 100%; overflow: hidden; border: 1px solid var(--vp-c-border); border-radius: 6px; }
.editor { grid-area: editor; }
iframe { grid-area: panel; }
section { grid-area: findings; overflow: auto; }
li { border-left: 3px solid var(--vp-c-text-3); padding: 0.1rem 0 0.1rem 0.7rem; margin: 0.8rem 0; font-size: 0.9rem; }
li.error { border-color: var(--vp-c-danger-1); }
li.warning { border-color: var(--vp-c-warning-1); }
li button { font-size: 0.85rem; text-align: left; }
li summary { margin: 0; font-size: 0.8rem; color: var(--vp-c-text-2); cursor: pointer; }
li a { font-size: 0.8rem; color: var(--vp-c-brand-1); }
@media (max-width: 60rem) {
  .playground { grid-template: "header" auto "panel" 80vh "file" auto "editor" 50vh "findings" auto / minmax(0, 1fr); height: auto; }
}
</style>
