import { setTimeout as sleep } from 'node:timers/promises';
import { ServiceError } from '../../protocol/errors.js';
import type { Unary } from '../wire/methods.js';
import type { Incoming, Outgoing } from '../wire/schema.js';
import { EtcdClient, type EtcdClientOptions, TransientError } from './client.js';
import type { ProgressListener } from './progress.js';
import { revisionRequest, type Source } from './read-source.js';

export interface RetryingClientOptions extends EtcdClientOptions {
  readonly user?: { readonly name: string; readonly password: string } | undefined;
  readonly onProgress: ProgressListener;
  /** The delay before each consecutive retry. */
  readonly backoffMs?: readonly number[];
}

/** Half a minute in total, which outlasts an election or a restart of etcd. */
const defaultBackoffMs = [100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000];

/** Timeouts have a lower limit, because each one takes long. */
const maxTimeouts = 3;

/**
 * Repeats failed reads on a new connection, with a new token. Concurrent calls share the connection, and so share each
 * retry. The limits apply to consecutive failures, so a long import survives any number of separate faults.
 */
export class RetryingClient implements Source {
  readonly url: string;
  readonly #options: RetryingClientOptions;
  readonly #closed = new AbortController();
  #client: EtcdClient;
  #ready: Promise<EtcdClient> | undefined;
  #hasEverConnected = false;
  #failures = { all: 0, timeouts: 0 };
  /** The cluster's ID and its highest known revision. */
  #seen: Incoming<'Header'> | undefined;

  /** @throws RuntimeError if the endpoint or the certificates cannot be used */
  constructor(endpoint: string, options: RetryingClientOptions) {
    this.#client = new EtcdClient(endpoint, options);
    this.#options = options;
    this.url = this.#client.url;
  }

  async call<Name extends keyof Unary>(
    name: Name,
    first: Outgoing<Unary[Name][2]>,
    reduce?: (request: Outgoing<Unary[Name][2]>) => Outgoing<Unary[Name][2]>,
  ): Promise<Incoming<Unary[Name][3]>> {
    for (let request = first; ;) {
      this.#ready ??= this.#prepare(this.#client);
      const ready = this.#ready;
      try {
        const response = await (await ready).call(name, request);
        this.#failures = { all: 0, timeouts: 0 };
        if (name === 'Range') this.#checkSameHistory(response as Incoming<'RangeResponse'>);
        return response;
      } catch (error) {
        if (!(error instanceof TransientError) || this.#closed.signal.aborted) throw error;
        this.#hasEverConnected ||= this.#client.hasConnected;
        // A retry does not correct a wrong address or wrong TLS options.
        if (!this.#hasEverConnected) throw error;
        if (this.#ready === ready) this.#ready = this.#reconnect(error);
        if (error.fault === 'disconnected' || error.fault === 'timeout')
          request = reduce?.(request) ?? request;
      }
    }
  }

  close(): void {
    this.#closed.abort();
    this.#client.close();
  }

  async #reconnect({ code, fault, reason: cause }: TransientError): Promise<EtcdClient> {
    const { backoffMs = defaultBackoffMs, onProgress } = this.#options;
    this.#client.close();
    const { all, timeouts } = this.#failures;
    this.#failures = { all: all + 1, timeouts: timeouts + (fault === 'timeout' ? 1 : 0) };
    const reason = `${fault === 'disconnected' ? 'lost the connection to' : 'a request failed at'} ${this.url}: ${cause}`;
    const delayMs = backoffMs[all];
    if (delayMs === undefined || this.#failures.timeouts >= maxTimeouts)
      throw new ServiceError(
        code,
        `${reason}. Gave up after ${all + 1} attempts. Check that etcd is healthy, and try again.`,
      );
    onProgress({ type: 'retry', reason, retry: all + 1, maxRetries: backoffMs.length, delayMs });
    await sleep(delayMs, undefined, { signal: this.#closed.signal });
    this.#client = new EtcdClient(this.url, this.#options);
    return this.#prepare(this.#client);
  }

  async #prepare(client: EtcdClient): Promise<EtcdClient> {
    const { user } = this.#options;
    if (user !== undefined) client.token = (await client.call('Authenticate', user)).token;
    // A member lists leases from its local state, and this one may have restarted or be another one behind the same
    // address. A linearizable read makes it catch up, so that it omits no lease.
    if (this.#seen !== undefined) this.#checkSameHistory(await client.call('Range', revisionRequest));
    return client;
  }

  /** The same revision of another cluster, or of one that was restored from a backup, has other keys. */
  #checkSameHistory({ header }: Incoming<'RangeResponse'>): void {
    const seen = this.#seen;
    if (seen !== undefined && (header?.cluster_id !== seen.cluster_id || header.revision < seen.revision))
      throw new ServiceError(
        'etcd-inconsistent',
        `${this.url} was replaced or restored during the import: its cluster ID changed, or its revision decreased. Try again.`,
      );
    this.#seen = header;
  }
}
