import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { freePorts } from '../cluster/target.js';
import { type Harness, timeoutMs } from './harness.js';

/** The fields of Kubernetes objects, lists and statuses that the tests use. */
export interface Resource {
  readonly metadata: { readonly name: string; readonly resourceVersion: string; readonly continue?: string };
  readonly data?: Readonly<Record<string, string>>;
  readonly items?: readonly Resource[];
  readonly code?: number;
}

export interface WatchEvent {
  readonly type: string;
  readonly object: Resource;
}

/** The API server runs without a watch cache for ConfigMaps, so list and watch requests reach the store. Secrets are cached. */
export const configMaps = '/api/v1/namespaces/default/configmaps';
export const secrets = '/api/v1/namespaces/default/secrets';
export const events = '/api/v1/namespaces/default/events';

/** A Kubernetes Event. The API server stores Events with an etcd lease. */
export const leasedEvent: object = {
  metadata: { name: 'leased' },
  involvedObject: { kind: 'ConfigMap', namespace: 'default', name: 'a' },
};

/** A `kube-apiserver` process on loopback, and an administrator's client for it. */
export class ApiServer {
  readonly #token = randomUUID();
  readonly #harness: Harness;
  readonly #certificates: string;
  #port = 0;

  /** @param certificates the directory from `makeCertificates` */
  constructor(harness: Harness, certificates: string) {
    this.#harness = harness;
    this.#certificates = certificates;
  }

  async start(endpoints: readonly string[], ...flags: readonly string[]): Promise<void> {
    const file = (name: string): string => join(this.#certificates, name);
    writeFileSync(file('tokens.csv'), `${this.#token},admin,admin,system:masters\n`);
    [this.#port = 0] = await freePorts(1);
    this.#harness.start(
      'kube-apiserver',
      'kube-apiserver',
      `--etcd-servers=${endpoints.join(',')}`,
      '--bind-address=127.0.0.1',
      '--advertise-address=127.0.0.1',
      // The reconciler refuses to publish a loopback address.
      '--endpoint-reconciler-type=none',
      `--secure-port=${this.#port}`,
      `--tls-cert-file=${file('cert.pem')}`,
      `--tls-private-key-file=${file('key.pem')}`,
      `--token-auth-file=${file('tokens.csv')}`,
      '--authorization-mode=RBAC',
      '--service-account-issuer=https://127.0.0.1',
      `--service-account-key-file=${file('cert.pem')}`,
      `--service-account-signing-key-file=${file('key.pem')}`,
      '--service-cluster-ip-range=10.0.0.0/24',
      '--watch-cache-sizes=configmaps#0',
      ...flags,
    );
    await this.#harness.eventually(async () => {
      assert.equal(await text(await this.#open('GET', '/readyz')), 'ok');
      await this.expect(200, 'GET', '/api/v1/namespaces/default');
    });
  }

  stop(): Promise<void> {
    return this.#harness.stop('kube-apiserver');
  }

  async send(method: string, path: string, body?: object): Promise<{ status: number; text: string }> {
    const response = await this.#open(method, path, body);
    return { status: response.statusCode ?? 0, text: await text(response) };
  }

  /** Sends a request, asserts the HTTP status of the response, and returns its parsed body. */
  async expect(status: number, method: string, path: string, body?: object): Promise<Resource> {
    const response = await this.send(method, path, body);
    assert.equal(
      response.status,
      status,
      `${method} ${path}: ${response.status} ${response.text.slice(0, 500)}`,
    );
    return JSON.parse(response.text) as Resource;
  }

  /** Watches a collection from a resource version. Like an informer, it resumes if the server ends the response. */
  async *watch(path: string, from: string): AsyncGenerator<WatchEvent, never, undefined> {
    let version = from;
    for (const deadline = performance.now() + timeoutMs; performance.now() < deadline;) {
      const response = await this.#open(
        'GET',
        `${path}?watch=true&timeoutSeconds=30&resourceVersion=${version}`,
      );
      try {
        assert.equal(response.statusCode, 200, `watch of ${path}: ${response.statusCode}`);
        for await (const line of createInterface({ input: response })) {
          const event = JSON.parse(line) as WatchEvent;
          yield event;
          assert.notEqual(event.type, 'ERROR', line);
          version = event.object.metadata.resourceVersion;
        }
      } finally {
        response.destroy();
      }
    }
    throw new Error(`the watch of ${path} timed out at resource version ${version}`);
  }

  #open(method: string, path: string, body?: object): Promise<IncomingMessage> {
    const options = {
      method,
      ca: readFileSync(join(this.#certificates, 'ca.pem')),
      headers: { authorization: `Bearer ${this.#token}`, 'content-type': 'application/json' },
      signal: AbortSignal.timeout(timeoutMs),
    };
    return new Promise((resolve, reject) => {
      request(`https://127.0.0.1:${this.#port}${path}`, options, resolve)
        .on('error', reject)
        .end(body && JSON.stringify(body));
    });
  }
}

/** Collects the events of a watch, up to and including the first that satisfies `isLast`. */
export async function collect(
  watch: AsyncIterable<WatchEvent>,
  isLast: (event: WatchEvent) => boolean,
): Promise<readonly WatchEvent[]> {
  const received: WatchEvent[] = [];
  for await (const event of watch) {
    received.push(event);
    if (isLast(event)) break;
  }
  return received;
}
