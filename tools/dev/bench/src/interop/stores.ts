import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts } from '../cluster/target.js';
import { type Harness, type Output, timeoutMs } from './harness.js';

const cli = fileURLToPath(new URL('../../../../trace/dist/bundle/main.js', import.meta.url));

/** A key as the JSON gateway returns it: bytes are base64, numbers are strings, and defaults are omitted. */
export interface KeyValue {
  readonly key: string;
  readonly lease?: string;
}

export interface GatewayResponse {
  readonly header: { readonly revision: string; readonly member_id: string };
  readonly kvs?: readonly KeyValue[];
  readonly more?: boolean;
  readonly leader?: string;
  readonly grantedTTL?: string;
}

export const base64 = (text: string): string => Buffer.from(text, 'latin1').toString('base64');

/** Calls the JSON gateway of etcd or Synod, so that no check depends on the gRPC client that `import-etcd` uses. */
export async function gateway(url: string, path: string, request: object = {}): Promise<GatewayResponse> {
  const options = { method: 'POST', body: JSON.stringify(request), signal: AbortSignal.timeout(timeoutMs) };
  const response = await fetch(`${url}/v3/${path}`, options);
  const text = await response.text();
  assert(response.ok, `${path}: ${text}`);
  return JSON.parse(text) as GatewayResponse;
}

/** Keys at or after this prefix may have large values. They need small pages: etcd 3.4's gateway returns at most 4 MiB. */
export const largePrefix = 'value/';

/**
 * Reads all keys in pages.
 *
 * @param revision the revision to read; 0 means the latest, which is consistent only without concurrent writes
 */
export async function allKeys(url: string, revision = 0): Promise<readonly KeyValue[]> {
  const all: KeyValue[] = [];
  const ranges = [
    ['\0', largePrefix, 5000],
    [largePrefix, '\0', 3],
  ] as const;
  for (const [from, to, limit] of ranges)
    for (let key: string | undefined = from; key !== undefined;) {
      const request = { key: base64(key), range_end: base64(to), limit, revision };
      const { kvs = [], more }: GatewayResponse = await gateway(url, 'kv/range', request);
      all.push(...kvs);
      key = more === true ? `${atob(kvs.at(-1)?.key ?? '')}\0` : undefined;
    }
  return all;
}

/**
 * Starts a single-member etcd cluster.
 *
 * @param certificates the directory that `makeCertificates` wrote. The returned `tlsUrl` uses them for mutual TLS
 */
export async function startEtcd(
  harness: Harness,
  certificates: string,
): Promise<{ url: string; tlsUrl: string }> {
  const [plain, secure, peerPort] = await freePorts(3);
  const [url, tlsUrl] = [`http://127.0.0.1:${plain}`, `https://127.0.0.1:${secure}`];
  const peer = `http://127.0.0.1:${peerPort}`;
  harness.start(
    'etcd',
    'etcd',
    `--data-dir=${join(harness.dir, 'etcd')}`,
    `--listen-client-urls=${url},${tlsUrl}`,
    `--advertise-client-urls=${url}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=default=${peer}`,
    `--cert-file=${join(certificates, 'cert.pem')}`,
    `--key-file=${join(certificates, 'key.pem')}`,
    `--trusted-ca-file=${join(certificates, 'ca.pem')}`,
    '--client-cert-auth',
  );
  await harness.eventually(() => allKeys(url));
  return { url, tlsUrl };
}

const ids = ['a1', 'a2', 'a3'] as const;
type Id = (typeof ids)[number];

/** Three `synod serve` processes. */
export class SynodCluster {
  readonly #harness: Harness;
  readonly #name: string;
  readonly #addresses: readonly string[];

  private constructor(harness: Harness, name: string, addresses: readonly string[]) {
    this.#harness = harness;
    this.#name = name;
    this.#addresses = addresses;
  }

  /** Writes the configuration. The members share a machine, so each needs a file with its own ports. */
  static async configure(harness: Harness, name: string): Promise<SynodCluster> {
    const addresses = (await freePorts(9)).map((port) => `127.0.0.1:${port}`);
    const cluster = new SynodCluster(harness, name, addresses);
    const members = Object.fromEntries(ids.map((id, i) => [id, addresses[i]]));
    for (const [i, id] of ids.entries()) {
      // Disable auto-compaction, so that any compaction that a test observes was requested by kube-apiserver.
      const memberOptions = { autoCompaction: false, etcd: addresses[3 + i], http: addresses[6 + i] };
      writeFileSync(
        cluster.#config(id),
        JSON.stringify({ cluster: name, members, data: `${name}/{id}`, ...memberOptions }),
      );
    }
    return cluster;
  }

  get urls(): readonly string[] {
    return ids.map((id) => this.urlOf(id));
  }

  urlOf(id: Id): string {
    return `http://${this.#addresses[3 + ids.indexOf(id)]}`;
  }

  synod(args: readonly string[], env?: NodeJS.ProcessEnv): Promise<Output> {
    return this.#harness.run(process.execPath, [cli, ...args], env);
  }

  importFrom(url: string, options: readonly string[] = [], env?: NodeJS.ProcessEnv): Promise<Output> {
    return this.synod(
      ['import-etcd', url, '--config', this.#config('a1'), '--id', 'a1', '--json', ...options],
      env,
    );
  }

  start(id: Id): void {
    const args = ['serve', '--config', this.#config(id), '--id', id, '--trace', this.#traces];
    this.#harness.start(id, process.execPath, cli, ...args);
  }

  /** Starts all members. @param isImported whether a1 holds imported data, in which case the others join with `member add` */
  async startAll(isImported = false): Promise<void> {
    this.start('a1');
    // Wait for a1, because a node that reaches no member at startup assumes at first that it belongs to a new cluster,
    // and records its trace accordingly.
    if (isImported) await this.#harness.eventually(async () => assert(await this.#isReady('a1')));
    for (const id of ids.slice(1)) this.start(id);
    for (const id of isImported ? ids.slice(1) : [])
      await this.#harness.eventually(async () => {
        // An earlier attempt with an unknown outcome may already have added this member.
        if (await this.#isReady(id)) return;
        const address = this.#addresses[ids.indexOf(id)] ?? '';
        const { status, stderr } = await this.synod([
          'member',
          'add',
          id,
          address,
          '--config',
          this.#config('a1'),
        ]);
        assert.equal(status, 0, stderr);
      });
    await this.waitUntilReady();
  }

  async waitUntilReady(): Promise<void> {
    for (const id of ids)
      await this.#harness.eventually(async () => assert(await this.#isReady(id), `${id} is not ready`));
  }

  async stopAll(): Promise<void> {
    for (const id of ids) await this.#harness.stop(id, 'SIGTERM');
  }

  /** Stops the members, and checks their traces against the specification. @returns the validator's report */
  async stopAndValidate(): Promise<string> {
    await this.stopAll();
    const { status, stdout, stderr } = await this.synod(['validate', '--together', this.#traces]);
    assert.equal(status, 0, `${stdout}${stderr}`);
    return stdout.trim();
  }

  leader(): Promise<Id> {
    return this.#harness.eventually(async () => {
      for (const id of ids) {
        const { header, leader } = await gateway(this.urlOf(id), 'maintenance/status');
        if (leader === header.member_id) return id;
      }
      throw new Error('there is no leader');
    });
  }

  async #isReady(id: Id): Promise<boolean> {
    const response = await fetch(`${this.urlOf(id)}/readyz`, { signal: AbortSignal.timeout(timeoutMs) });
    return (await response.text()) === 'ok\n';
  }

  get #traces(): string {
    return join(this.#harness.dir, `${this.#name}-traces`);
  }

  #config(id: Id): string {
    return join(this.#harness.dir, `${this.#name}-${id}.json`);
  }
}
