// Follows "Move all members to new addresses" in docs/store/operations.md.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, settled, temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';
import { memberAt, start } from './nodes.js';

const ids = ['a1', 'a2', 'a3'];

it('moves all members with their data, before and after their addresses are stored', async () => {
  const cwd = temporaryDir();
  const addresses = (await freePorts(8, [100])).map((port) => `127.0.0.1:${port}`);
  const config = ['--config', 'synod.json'];
  const run = async (...args: string[]): Promise<string> => {
    const { status, stdout, stderr } = await synod([...args, ...config, '--timeout', '60'], { cwd });
    expect(status, stdout + stderr).toBe(0);
    return stdout;
  };
  /** Runs the members at consecutive addresses during some work, and returns their logs. */
  const serve = async (
    names: readonly string[],
    first: number,
    work: () => Promise<unknown>,
    remaining = names,
  ): Promise<string> => {
    const members = Object.fromEntries(names.map((id, i) => [id, addresses[first + i]]));
    writeFileSync(join(cwd, 'synod.json'), JSON.stringify({ cluster: 'shop', members, data: 'data/{id}' }));
    const servers = names.map((id) => start(['serve', ...config, '--id', id], { cwd }));
    await Promise.all(servers.map(({ firstLine }) => firstLine));
    await settled(names.map((id) => memberAt(members[id] as string)));
    await work();
    await settled(remaining.map((id) => memberAt(members[id] as string)));
    for (const { child } of servers) child.kill();
    return (await Promise.all(servers.map(({ exited }) => exited))).map(({ stderr }) => stderr).join('');
  };

  await serve([...ids, 'a4'], 0, () => run('kv', 'put', 'first', 'kept'));
  await serve(
    [...ids, 'a4'],
    4,
    async () => {
      await expect.poll(() => run('member', 'remove', 'a4'), { timeout: 60_000 }).toContain('a1, a2, a3.');
      await run('kv', 'put', 'second', 'kept');
    },
    ids,
  );
  // a3 takes over the stored address of a1.
  const logs = await serve(ids, 2, async () => {
    for (const [i, id] of ids.entries()) await run('member', 'replace', id, addresses[2 + i] as string);
  });
  expect(logs).toContain(`synod member replace a1 ${addresses[2]}`);
  await serve(ids, 2, async () => {
    for (const key of ['first', 'second']) expect(await run('kv', 'get', key)).toContain('kept');
    expect((await run('member', 'list')).match(/127\S+/g)).toEqual(addresses.slice(2, 5));
  });
});
