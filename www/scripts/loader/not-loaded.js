// The error for a file that has not arrived.

/** The time after which a host that does not answer counts as down, ms. */
const PATIENCE = 3000;

/**
 * Returns the error for a file whose request has failed. It says whether the site can be reached at all.
 * @param {string} name
 * @param {string | URL} site
 * @param {unknown} cause
 */
export async function notLoaded(name, site, cause) {
  const reason = (await isUnreachable(site)) ? " You are offline or the site is down, and this browser has no copy of the file." : "";
  return new Error(`${name} could not be loaded.${reason}`, { cause });
}

/**
 * Asks the host, because `navigator.onLine` is true in any network. Service workers leave a HEAD request alone.
 * @param {string | URL} site
 */
async function isUnreachable(site) {
  if (!String(site).startsWith("http")) return false;
  const answer = fetch(site, { method: "HEAD", mode: "no-cors", cache: "no-store", signal: AbortSignal.timeout(PATIENCE) });
  return !(await answer.catch(() => undefined));
}
