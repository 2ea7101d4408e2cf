import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  connectLog,
  forceLog,
  type LogOptions,
  type MemberChange,
  openLog,
  type ReplicatedLog,
} from '@synod/log';
import { expect, onTestFinished, test } from 'vitest';

/** Members that talk over TCP. Each keeps a text, to which the commands are added. */
interface Machines {
  readonly folder: string;
  readonly members: Readonly<Record<string, string>>;
  start(id: string, more?: Partial<LogOptions>): Promise<ReplicatedLog>;
  /** The same for a node that the others may not know: resolves when it says that it waits. */
  wait(id: string): Promise<string>;
  loseDisk(id: string): void;
  /** Has whoever leads change the members. @returns the number of the configuration */
  change(change: MemberChange): Promise<number>;
  /** Resolves when a member has this text. */
  has(id: string, text: string): Promise<void>;
}

async function machines(count: number): Promise<Machines> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-members-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const ports = await freePorts(count);
  const members = Object.fromEntries(ports.map((port, at) => [`a${at + 1}`, `127.0.0.1:${port}`]));
  const texts = new Map<string, string>();
  const read = async (id: string, log: ReplicatedLog, set: (text: string) => void): Promise<void> => {
    let text = '';
    for await (const entry of log.entries()) {
      if (entry.type === 'command') text += Buffer.from(entry.command).toString();
      else {
        text = '';
        for await (const chunk of entry.chunks) text += Buffer.from(chunk).toString();
      }
      set(text);
      texts.set(id, text);
    }
  };
  const made: Machines = {
    folder,
    members,
    async start(id, more = {}) {
      let text = '';
      const log = await openLog({
        id,
        members,
        data: join(folder, id),
        tick: 10,
        // Half a minute, so that a slow machine decides nothing.
        timing: { outcome: 3000 },
        snapshot: () => [text],
        ...more,
      });
      onTestFinished(() => log.stop().catch(() => {}));
      void read(id, log, (now) => {
        text = now;
      }).catch(() => {});
      return log;
    },
    wait: (id) =>
      new Promise((resolve, reject) => {
        const log: LogOptions['log'] = ({ event, message = '' }) => {
          if (event === 'joining') resolve(message);
        };
        made.start(id, { log }).catch(reject);
      }),
    loseDisk(id) {
      rmSync(join(folder, id), { recursive: true });
      texts.delete(id);
    },
    async change(change) {
      let latest = 0;
      for (;;) {
        for (const address of Object.values(members)) {
          const client = await connectLog(address).catch(() => undefined);
          try {
            // One that was left out answers for a moment, and then ends.
            const { configuration = 0, role } = (await client?.status()) ?? {};
            latest = Math.max(latest, configuration);
            if (client !== undefined && role === 'leading' && configuration === latest)
              return (await client.changeMembers(change)).number;
          } catch (error) {
            if ((error as { readonly code?: unknown }).code !== 'not-executed') throw error;
          } finally {
            await client?.close();
          }
        }
      }
    },
    async has(id, text) {
      while (texts.get(id) !== text) await new Promise((resolve) => setTimeout(resolve, 20));
    },
  };
  return made;
}

/** Free ports of this machine, which nobody else gets until all are found. */
async function freePorts(count: number): Promise<readonly number[]> {
  const listen = (): Promise<Server> =>
    new Promise((resolve) => {
      const server = createServer().listen(0, '127.0.0.1', () => resolve(server));
    });
  const servers = await Promise.all(Array.from({ length: count }, listen));
  return servers.map((server) => {
    const { port } = server.address() as { port: number };
    server.close();
    return port;
  });
}

test('a lost disk is replaced by an empty one; then a majority is lost, and one member goes on alone', async () => {
  const all = await machines(3);
  const [a1, a2, a3] = await Promise.all([all.start('a1'), all.start('a2'), all.start('a3')]);
  await a1.propose('x');
  await a3.stop();
  all.loseDisk('a3');
  expect(await all.wait('a3')).toContain('synod member replace a3');
  expect(await all.change({ type: 'replace', id: 'a3' })).toBe(2);
  await a2.propose('y');
  await all.has('a3', 'xy');

  await Promise.all([a1.stop(), a2.stop()]);
  const survivor = {
    folder: join(all.folder, 'a1'),
    node: 'a1',
    cluster: 'log',
    address: all.members['a1'] ?? '',
  };
  const { known, voted, configuration } = await forceLog(survivor, true);
  expect({ commands: known + voted, number: configuration.number }).toEqual({ commands: 2, number: 3 });
  await forceLog(survivor);
  const alone = await all.start('a1');
  await alone.propose('z');
  await all.has('a1', 'xyz');
  expect(Object.keys(alone.status().members ?? {})).toEqual(['a1']);
});

test('a node that began with an empty folder while nobody answered waits to be added, too', async () => {
  const all = await machines(3);
  const first = await Promise.all([all.start('a1'), all.start('a2'), all.start('a3')]);
  await first[0].propose('x');
  for (const log of first) await log.stop();
  all.loseDisk('a3');
  const waiting = all.wait('a3');
  await Promise.all([all.start('a1'), all.start('a2')]);
  expect(await waiting).toContain('synod member replace a3');
  expect(await all.change({ type: 'replace', id: 'a3' })).toBe(2);
  await all.has('a3', 'x');
});

test('a member that was away during two changes finds the others, and gets what it has missed', async () => {
  const all = await machines(5);
  const [a1, , , , a5] = await Promise.all(Object.keys(all.members).map((id) => all.start(id)));
  await a1?.propose('x');
  await a5?.stop();
  expect(await all.change({ type: 'remove', id: 'a4' })).toBe(2);
  expect(await all.change({ type: 'remove', id: 'a3' })).toBe(3);
  while ((await a1?.propose('y').catch(() => undefined)) === undefined);
  // Somebody has kept the options up to date meanwhile.
  const { a3: _, a4: __, ...members } = all.members;
  const back = await all.start('a5', { members });
  await all.has('a5', 'xy');
  expect(Object.keys(back.status().members ?? {})).toEqual(['a1', 'a2', 'a5']);
});
