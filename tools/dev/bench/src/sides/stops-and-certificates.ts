import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsFiles } from '@synod/log';

/** The event loop is looked at every so many milliseconds, and a stop that is shorter than that is none. */
const pause = 5;

/**
 * Writes a line for each time that the event loop of this process stood still: when it began, for how many milliseconds, and
 * how many of them its thread worked. For the others it waited: for a processor, another thread, or a file.
 */
export function tellStops(): void {
  let [last, worked] = [performance.now(), workOfThread()];
  setInterval(() => {
    const [now, workedNow] = [performance.now(), workOfThread()];
    const stood = now - last - pause;
    if (stood > pause) {
      const work = Math.min(stood, workedNow - worked);
      console.log(`stop ${Date.now() - stood} ${stood.toFixed(1)} ${work.toFixed(1)}`);
    }
    [last, worked] = [now, workedNow];
  }, pause).unref();
}

/** In milliseconds. Where Linux does not tell it, a whole stop counts as work. */
function workOfThread(): number {
  try {
    return Number(readFileSync('/proc/self/schedstat', 'latin1').split(' ')[0]) / 1e6;
  } catch {
    return performance.now();
  }
}

/** The certificates in a folder, as `makeCertificates` writes them. */
function tlsFiles(folder: string): TlsFiles {
  return { ca: join(folder, 'ca.pem'), cert: join(folder, 'cert.pem'), key: join(folder, 'key.pem') };
}

/** Options for TLS, if there is a folder with certificates. */
export function tlsOptions(folder: string | undefined): { readonly tls?: TlsFiles } {
  return folder === undefined || folder === '' ? {} : { tls: tlsFiles(folder) };
}
