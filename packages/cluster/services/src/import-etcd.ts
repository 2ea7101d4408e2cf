import type { TlsFiles } from '@synod/runtime';
import { checkOptions, type OptionKinds } from '@synod/runtime/internal';
import { bootstrapAtomically } from './bootstrap-directory.js';
import type { CopySummary } from './etcd/import/copy-store.js';
import type { EtcdImportProgress } from './etcd/import/progress.js';
import type { RestoreOptions } from './restore-backup.js';
import { splitSettings } from './store/server/configured-settings.js';
import { defaultSettings } from './store/settings.js';

/** The first member of the new cluster, and how to connect to etcd. */
export interface EtcdImportOptions extends Omit<RestoreOptions, 'startFrom'> {
  /** The quota of the new store (default 1 GiB). The import fails if the imported data exceeds it. */
  readonly quotaBytes?: number | undefined;
  /** The PEM files for the connection to etcd. Without `ca`, the default certificate authorities are trusted. */
  readonly tls?: Partial<TlsFiles> | undefined;
  /** An etcd user that may read all keys, if authentication is enabled. */
  readonly user?: { readonly name: string; readonly password: string } | undefined;
  /** The timeout of each request to etcd, in milliseconds (default 30000). */
  readonly timeout?: number | undefined;
  /** Called as the import advances, and before each retry. */
  readonly onProgress?: ((progress: EtcdImportProgress) => void) | undefined;
}

const optionKinds: OptionKinds<EtcdImportOptions> = {
  id: 'string',
  data: 'string',
  address: 'string',
  cluster: 'string',
  quotaBytes: 'any',
  tls: 'object',
  user: 'object',
  timeout: 'durationMs',
  onProgress: 'function',
};

/** The result of `importEtcd`. */
export interface EtcdImport extends CopySummary {
  /** The identity of the new cluster. */
  readonly identity: string;
}

/**
 * Bootstraps a new store from a running etcd, by writing the data directory of the new store's only member. Run that
 * member with `serveStore`, and then add the others. Keys are read at one revision, and keep their revisions, versions
 * and leases. Nothing is written to etcd. Lost connections, expired tokens and compactions cause a bounded number of
 * retries.
 *
 * @param endpoint a client URL of etcd, such as `http://127.0.0.1:2379`
 * @throws RuntimeError or ServiceError if etcd cannot be read, its data exceeds the quota, or the directory has member data
 */
export async function importEtcd(endpoint: string, options: EtcdImportOptions): Promise<EtcdImport> {
  checkOptions(options, optionKinds, 'importEtcd');
  const { id, data, address, cluster = 'log', tls, user, timeout = 30_000 } = options;
  const onProgress = options.onProgress ?? ((): void => {});
  const [{ quotaBytes = defaultSettings.quotaBytes }] = splitSettings({ quotaBytes: options.quotaBytes });
  const target = { folder: data, node: id, cluster, address };
  const { summary, configuration } = await bootstrapAtomically(target, async () => {
    const { RetryingClient } = await import('./etcd/import/retrying-client.js');
    const { copyStore } = await import('./etcd/import/copy-store.js');
    const client = new RetryingClient(endpoint, { tls, user, timeoutMs: Math.ceil(timeout), onProgress });
    const copy = await copyStore(client, quotaBytes, onProgress).finally(() => client.close());
    onProgress({ type: 'writing', bytes: copy.summary.bytes });
    return copy;
  });
  return { ...summary, identity: configuration.identity };
}
