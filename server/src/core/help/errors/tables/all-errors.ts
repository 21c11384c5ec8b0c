/** All rows. Their order only breaks ties: see `match-error.ts`. */
import type { KnownError } from '../known-error.ts'
import { connectionErrors } from './connections.ts'
import { containerErrors } from './containers.ts'
import { diskErrors } from './disks.ts'
import { driverErrors } from './drivers.ts'
import { javaErrors } from './java.ts'
import { loginErrors } from './logins.ts'
import { nodetoolErrors } from './nodetool.ts'
import { queryErrors } from './queries.ts'
import { repairErrors } from './repair.ts'
import { requestErrors } from './requests.ts'
import { runningNodeErrors } from './running-node.ts'
import { schemaErrors } from './schema.ts'
import { settingErrors } from './settings.ts'
import { startupErrors } from './startup.ts'
import { tlsErrors } from './tls.ts'
import { topologyErrors } from './topology.ts'
import { tunnelErrors } from './tunnels.ts'
import { wireGuardErrors } from './wireguard.ts'

export const knownErrors: readonly KnownError[] = [
  ...loginErrors,
  ...requestErrors,
  ...startupErrors,
  ...settingErrors,
  ...topologyErrors,
  ...repairErrors,
  ...diskErrors,
  ...javaErrors,
  ...tlsErrors,
  ...schemaErrors,
  ...queryErrors,
  ...nodetoolErrors,
  ...wireGuardErrors,
  ...tunnelErrors,
  ...driverErrors,
  ...connectionErrors,
  ...runningNodeErrors,
  ...containerErrors,
]
