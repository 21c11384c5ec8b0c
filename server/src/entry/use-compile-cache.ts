/** Enables the compile cache when it is imported. A call in the importing module would come after all its imports. */
import { enableCompileCache } from './compile-cache.ts'

enableCompileCache()
