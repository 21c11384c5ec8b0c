/** Entry point of `server.cjs`, which VS Code starts. It is the language server of `node.ts` with a code cache. */
import { loadBundle } from './code-cache/load-bundle.ts'

loadBundle('lsp.cjs', 'lsp')
