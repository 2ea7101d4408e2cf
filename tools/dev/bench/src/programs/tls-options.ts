import { join } from 'node:path';
import type { TlsFiles } from '@synod/log';

/** The paths of the files that `makeCertificates` writes. */
function tlsFiles(folder: string): TlsFiles {
  return { ca: join(folder, 'ca.pem'), cert: join(folder, 'cert.pem'), key: join(folder, 'key.pem') };
}

/** TLS options for a certificate directory, or no options if there is none. */
export function tlsOptions(folder: string | undefined): { readonly tls?: TlsFiles } {
  return folder === undefined || folder === '' ? {} : { tls: tlsFiles(folder) };
}
