import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, type Scope, settled, type TestProcess, temporaryDir } from '@synod/testing';
import { vi } from 'vitest';
import { memberAt, start } from '../../../trace/test/cluster/nodes.js';
import { makeCertificates } from '../src/cluster/certificates.js';
import { findGo } from '../src/cluster/go-program.js';

export const hasGo: boolean = findGo() !== undefined;

/** A suffix for the title of a test that needs Go. */
export const goSuffix: string = hasGo ? '' : ' (skipped: Go is not installed)';

/** A member's id and its peer, etcd client and metrics addresses. */
export interface MemberInfo {
  readonly id: string;
  readonly address: string;
  readonly etcd: string;
  readonly http: string;
}

/** A cluster of `synod serve` processes that serve the etcd v3 API. */
export interface TestCluster {
  /** With TLS, this directory contains `ca.pem`, `cert.pem` and `key.pem`. */
  readonly dir: string;
  readonly initial: readonly MemberInfo[];
  /** Addresses for three more members, which have been neither added nor started. */
  readonly spares: readonly MemberInfo[];
  /**
   * Writes a member's configuration, which lists the initial members and itself.
   *
   * @returns the file's path
   */
  configure(info: MemberInfo, overrides?: object): string;
  /** Resolves when the member is listening. */
  start(info: MemberInfo, overrides?: object): Promise<void>;
  kill(info: MemberInfo): Promise<void>;
  /**
   * Kills all members.
   *
   * @throws Error if a member had exited with an error
   */
  stop(): Promise<void>;
}

interface ClusterOptions {
  readonly isSecure?: boolean;
  readonly electionTimeoutMs?: number;
  readonly scope?: Scope;
}

export async function startEtcdCluster(
  count: number,
  { isSecure = false, electionTimeoutMs = 1000, scope }: ClusterOptions = {},
): Promise<TestCluster> {
  const dir = temporaryDir(scope);
  if (isSecure) makeCertificates(dir);
  const tls = isSecure
    ? { ca: join(dir, 'ca.pem'), cert: join(dir, 'cert.pem'), key: join(dir, 'key.pem') }
    : undefined;
  const free = (await freePorts(3 * (count + 3))).map((port) => `127.0.0.1:${port}`);
  const all = Array.from({ length: count + 3 }, (_, at) => {
    const [address = '', etcd = '', http = ''] = free.slice(3 * at);
    return { id: `a${at + 1}`, address, etcd, http };
  });
  const initial = all.slice(0, count);
  const running = new Map<string, TestProcess>();
  const members: TestCluster = {
    dir,
    initial,
    spares: all.slice(count),
    configure(info, overrides) {
      const file = join(dir, `${info.id}.json`);
      const addresses = Object.fromEntries([...initial, info].map(({ id, address }) => [id, address]));
      writeFileSync(
        file,
        JSON.stringify({
          cluster: 'shop',
          members: addresses,
          data: '{id}',
          http: info.http,
          tls,
          electionTimeoutMs,
          ...overrides,
        }),
      );
      return file;
    },
    async start(info, overrides) {
      const config = members.configure(info, overrides);
      const member = start(
        ['serve', '--config', config, '--id', info.id, '--etcd', info.etcd, '--log-level', 'error'],
        { scope },
      );
      running.set(info.id, member);
      if ((await member.firstLine) === '') throw new Error((await member.exited).stderr);
    },
    async kill(info) {
      const member = running.get(info.id);
      running.delete(info.id);
      const ended = await member?.stop();
      if (ended?.status) throw new Error(`${info.id} exited unexpectedly: ${ended.stderr}`);
    },
    async stop() {
      await Promise.all(all.map((info) => members.kill(info)));
    },
  };
  await Promise.all(initial.map((info) => members.start(info)));
  await settled(initial.map(({ address }) => memberAt(address, tls && { tls })));
  return members;
}

/** Waits until one of these members reports that it is the leader. Unlike `settled`, it works under load. */
export async function findLeader(initial: readonly MemberInfo[]): Promise<MemberInfo> {
  const requireLeader = async (info: MemberInfo): Promise<MemberInfo> => {
    const response = await fetch(`http://${info.etcd}/v3/maintenance/status`, {
      method: 'POST',
      body: '{}',
    });
    const { header, leader } = (await response.json()) as { header: { member_id: string }; leader?: string };
    if (leader !== header.member_id) throw new Error(`${info.id} is not the leader`);
    return info;
  };
  return vi.waitFor(() => Promise.any(initial.map(requireLeader)), waitOptions);
}

/** The options of `vi.waitFor`, generous enough for an overloaded machine. */
export const waitOptions = { timeout: 120_000, interval: 50 } as const;
