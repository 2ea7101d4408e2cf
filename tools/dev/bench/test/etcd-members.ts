import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { type Started, start } from '../../../trace/test/cluster/nodes.js';
import { freePorts } from '../src/log/contestant.js';
import { findGo } from '../src/log/go-program.js';
import { makeCertificates } from '../src/services/services-command.js';

export const hasGo: boolean = findGo() !== undefined;

/** The end of the name of a test that needs Go. */
export const unlessGo: string = hasGo ? '' : ' (left out: there is no Go here)';

/** A member: its addresses for the other members, for etcd's clients, and for its metrics. */
export interface Place {
  readonly id: string;
  readonly address: string;
  readonly etcd: string;
  readonly http: string;
}

/** Members of a store that answer etcd's protocol, each a process of `synod serve`. */
export interface EtcdMembers {
  /** It has `ca.pem`, `cert.pem` and `key.pem`, if the members want certificates. */
  readonly folder: string;
  readonly places: readonly Place[];
  /** The places of three more, which are no members and do not run. */
  readonly spares: readonly Place[];
  /** Writes the configuration of a member, which names the first members and itself. @returns the file */
  configure(place: Place, change?: object): string;
  /** Resolves when it listens. */
  start(place: Place, change?: object): Promise<void>;
  kill(place: Place): Promise<void>;
  /** Kills all, and removes their files. @throws Error if one has failed by itself */
  stop(): Promise<void>;
}

export async function etcdMembers(count: number, { isSecure = false } = {}): Promise<EtcdMembers> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-etcd-'));
  if (isSecure) makeCertificates(folder);
  const tls = isSecure ? { ca: 'ca.pem', cert: 'cert.pem', key: 'key.pem' } : undefined;
  const free = (await freePorts(3 * (count + 3))).map((port) => `127.0.0.1:${port}`);
  const all = Array.from({ length: count + 3 }, (_, at) => {
    const [address = '', etcd = '', http = ''] = free.slice(3 * at);
    return { id: `a${at + 1}`, address, etcd, http };
  });
  const places = all.slice(0, count);
  const running = new Map<string, Started>();
  const members: EtcdMembers = {
    folder,
    places,
    spares: all.slice(count),
    configure(place, change) {
      const file = join(folder, `${place.id}.json`);
      const named = Object.fromEntries([...places, place].map(({ id, address }) => [id, address]));
      writeFileSync(
        file,
        JSON.stringify({ cluster: 'shop', members: named, data: '{id}', http: place.http, tls, ...change }),
      );
      return file;
    },
    async start(place, change) {
      const config = members.configure(place, change);
      const member = start([
        'serve',
        '--config',
        config,
        '--id',
        place.id,
        '--etcd',
        place.etcd,
        '--log-level',
        'error',
      ]);
      running.set(place.id, member);
      if ((await member.said) === '') throw new Error((await member.ended).stderr);
    },
    async kill(place) {
      const member = running.get(place.id);
      running.delete(place.id);
      member?.child.kill('SIGKILL');
      const ended = await member?.ended;
      if (ended?.status) throw new Error(`${place.id} has ended by itself: ${ended.stderr}`);
    },
    stop: () =>
      Promise.all(all.map((place) => members.kill(place))).then(() =>
        rmSync(folder, { recursive: true, force: true }),
      ),
  };
  await Promise.all(places.map((place) => members.start(place))).catch(async (error: unknown) => {
    await members.stop();
    throw error;
  });
  return members;
}

/** Waits until one of these members says that it leads. */
export async function leaderAmong(places: readonly Place[]): Promise<Place> {
  const leads = async (place: Place): Promise<Place> => {
    const response = await fetch(`http://${place.etcd}/v3/maintenance/status`, {
      method: 'POST',
      body: '{}',
    });
    const { header, leader } = (await response.json()) as { header: { member_id: string }; leader?: string };
    if (leader !== header.member_id) throw new Error(`${place.id} does not lead`);
    return place;
  };
  return vi.waitFor(() => Promise.any(places.map(leads)), patience);
}

/** A test fails after so long without what it waits for. */
export const patience = { timeout: 120_000, interval: 50 } as const;
