/** As much of the API of VS Code as the what-if panel, its picker and the paste need. */

import { CancellationTokenSource, Emitter } from 'vscode-languageserver'
import { createWindow, script } from './open-page.ts'

export interface Disposable {
  dispose(): void
}

export interface Row {
  readonly label: string
  readonly description?: string
  readonly detail?: string
}

/** What outlasts a reload of the window. */
export interface Machine {
  read(uri: string): string | undefined
  write(uri: string, text: string): Promise<unknown>
  width: number
  /** What the page has stored. */
  stored?: unknown
}

const copy = <T>(value: T): T => value && JSON.parse(JSON.stringify(value))
const unused: Disposable = { dispose() {} }

/** Hiding a panel destroys its page, and showing it starts another, as in VS Code. */
function createPanel(machine: Machine) {
  const fromPage = new Emitter<unknown>()
  let shown: ReturnType<typeof createWindow> | undefined

  const api = {
    postMessage: (message: unknown) => setImmediate(() => fromPage.fire(copy(message))),
    getState: () => machine.stored,
    setState: (state: unknown) => Object.assign(machine, { stored: copy(state) }),
  }
  const panel = {
    visible: false,
    viewColumn: 1,
    webview: {
      asWebviewUri: (uri: string) => uri,
      onDidReceiveMessage: fromPage.event,
      postMessage(message: unknown) {
        shown?.window.dispatchEvent(new shown.window.MessageEvent('message', { data: copy(message) }))
      },
    },
    getPage: () => shown!.page,
    onDidDispose: () => unused,
    reveal() {
      if (shown) return
      panel.visible = true
      shown = createWindow('<main></main>', machine.width)
      script.runInContext(Object.assign(shown.window, { acquireVsCodeApi: () => api }))
    },
    dispose() {
      panel.visible = false
      shown = undefined
    },
  }
  panel.reveal()
  return panel
}

function createPicker() {
  const [changed, accepted, hidden] = [new Emitter<void>(), new Emitter<void>(), new Emitter<void>()]
  const picker = {
    isOpen: false,
    value: '',
    items: [] as readonly Row[],
    activeItems: [] as readonly Row[],
    selectedItems: [] as readonly Row[],
    onDidChangeValue: changed.event,
    onDidAccept: accepted.event,
    onDidHide: hidden.event,
    show: () => Object.assign(picker, { isOpen: true }),
    hide: () => hidden.fire(),
    dispose: () => Object.assign(picker, { isOpen: false }),
    type(value: string) {
      picker.value = value
      changed.fire()
    },
    pressEnter(index = 0) {
      picker.selectedItems = picker.items.slice(index, index + 1)
      accepted.fire()
    },
  }
  return picker
}

export function createFakeVsCode(machine: Machine) {
  const commands = new Map<string, (...args: unknown[]) => unknown>()
  const screen = {
    panel: undefined as ReturnType<typeof createPanel> | undefined,
    picker: undefined as ReturnType<typeof createPicker> | undefined,
    messages: [] as string[],
    clipboard: '',
    savedHtml: '',
    restorePanel: (): unknown => undefined,
  }
  const showMessage = async (message: string) => void screen.messages.push(message)
  const openPanel = () => Object.assign(screen, { panel: createPanel(machine) }).panel

  const window = {
    tabGroups: { activeTabGroup: { viewColumn: 1 }, all: [], close() {} },
    createWebviewPanel() {
      machine.stored = undefined
      return openPanel()
    },
    registerWebviewPanelSerializer(_: string, serializer: { deserializeWebviewPanel(...args: unknown[]): unknown }) {
      screen.restorePanel = () => serializer.deserializeWebviewPanel(openPanel(), machine.stored)
      return unused
    },
    createQuickPick: () => Object.assign(screen, { picker: createPicker() }).picker,
    showInformationMessage: showMessage,
    showWarningMessage: showMessage,
    showErrorMessage: showMessage,
    setStatusBarMessage() {},
    showTextDocument() {},
    showSaveDialog: async () => 'file:///what-if.html',
  }

  const workspace = {
    registerTextDocumentContentProvider: () => unused,
    openTextDocument: async (uri: string) => ({ getText: () => machine.read(uri), positionAt() {} }),
    applyEdit: ({ uri, text }: WorkspaceEdit) => machine.write(uri, text).then(() => true),
    fs: {
      readFile: async () => new Uint8Array(),
      writeFile: async (_: string, bytes: Uint8Array) =>
        Object.assign(screen, { savedHtml: Buffer.from(bytes).toString() }),
    },
  }

  const vscode = {
    window,
    workspace,
    commands: {
      registerCommand: (name: string, run: (...args: unknown[]) => unknown) => commands.set(name, run) && unused,
      executeCommand: async (name: string, ...args: unknown[]) => commands.get(name)?.(...args),
    },
    env: {
      clipboard: {
        readText: async () => screen.clipboard,
        writeText: async (clipboard: string) => Object.assign(screen, { clipboard }),
      },
    },
    // A URI is only its text here.
    Uri: {
      from: ({ scheme, path }: { scheme: string; path: string }) => `${scheme}:${encodeURI(path)}`,
      parse: (uri: string) => uri,
      joinPath: (...parts: string[]) => parts.join('/'),
    },
    Disposable: { from: (...all: Disposable[]) => ({ dispose: () => all.map(one => one.dispose()) }) },
    ViewColumn: { Active: -1, Beside: -2, One: 1, Two: 2 },
    EventEmitter: Emitter,
    Range: class {},
    CancellationTokenSource,
    WorkspaceEdit,
  }
  return { vscode, screen }
}

/** The extension replaces the whole text of one file. */
class WorkspaceEdit {
  uri = ''
  text = ''
  createFile(): void {}
  replace(uri: string, _range: unknown, text: string): void {
    Object.assign(this, { uri, text })
  }
}
