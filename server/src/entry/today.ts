/** The current date for hosts that run on Node. It determines which suppressions have expired. */

/** Returns the date in the user's time zone, as `YYYY-MM-DD`. */
export function today(): string {
  const now = new Date()
  return `${now.getFullYear()}-${String(now.getMonth() + 1).padStart(2, '0')}-${String(now.getDate()).padStart(2, '0')}`
}
