import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { assertSchedules } from '../src/index.js';
import { outcome } from './steps.js';

const example = new URL('../../../examples/async-paxos/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, example), 'utf8');

async function check(source: string): ReturnType<typeof assertSchedules> {
  const file = join(temporaryDir(), 'proposer.mjs');
  writeFileSync(file, source);
  const { propose } = await import(file);
  const { scenario } = await import(new URL('scenario.mjs', example).href);
  return assertSchedules(new URL('../../specs/Paxos.tla', example), scenario(propose), {
    cfg: new URL('Paxos.cfg', example),
  });
}

it('passes the proposer of examples/async-paxos, and finds the bug in its README', async () => {
  const readme = read('README.md');
  const { schedules } = await check(read('proposer.mjs'));
  expect(readme).toContain(`all ${schedules} schedules`);
  const [, before = '', after = ''] = /^```diff\n-(.*)\n\+(.*)$/m.exec(readme) ?? [];
  const [, story] = /^```text\n(.*?)^```/ms.exec(readme) ?? [];
  expect(await outcome(check(read('proposer.mjs').replace(before, after)))).toContain(story);
});
