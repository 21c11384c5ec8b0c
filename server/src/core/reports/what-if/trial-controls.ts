/** Compares the controls of a trial. The panel shares this file with the server, so it imports only types. */

import type { TrialControl } from './what-if-question.ts'

/** An RF without a datacenter is for each one. That stays so when the trial gives the only datacenter a name. */
export const isSameControl = (a: TrialControl, b: TrialControl): boolean =>
  a.value === b.value &&
  a.keyspace === b.keyspace &&
  (a.datacenter === b.datacenter || (a.value === 'rf' && (a.datacenter === '' || b.datacenter === '')))
