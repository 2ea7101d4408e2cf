// `operations.full.test.ts` runs the commands of docs/store/recovery.md. These tests check what becomes of the data.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { root } from '../synod.js';
import { parseSections, type Step, startMachines } from './operations.js';

const sections = parseSections(readFileSync(join(root, 'docs/store/recovery.md'), 'utf8'));
const config = '--config synod.json';

function stepsOf(name: string): readonly Step[] {
  const steps = sections.find(({ heading }) => heading === name)?.steps;
  if (steps === undefined) throw new Error(`the page has no section "${name}"`);
  return steps;
}

async function shop() {
  const machines = await startMachines();
  const run = async (line: string, on?: string): Promise<string> => {
    const { status, output } = await machines.run({ type: 'command', line, on, shown: undefined });
    expect(status, output).toBe(0);
    return output.trim();
  };
  const eventually = (work: () => Promise<unknown>) => vi.waitFor(work, { timeout: 120_000, interval: 100 });
  return {
    run,
    eventually,
    follow: async (steps: readonly Step[]): Promise<void> => {
      for (const step of steps) await machines.run(step);
    },
    expectValue: (key: string, value: string) =>
      eventually(async () => expect(await run(`synod kv get ${key} --raw ${config}`)).toBe(value)),
  };
}

it('a replaced member has the data, and tolerates the next failure', async () => {
  const { run, follow, expectValue } = await shop();
  await run(`synod kv put stock/plums ripe ${config}`);
  await follow(stepsOf('Replace a lost member'));
  await run('systemctl stop synod', 'a1');
  await expectValue('stock/plums', 'ripe');
});

it('a member whose disk was not mounted needs only a restart', async () => {
  const { run, eventually, expectValue } = await shop();
  await run(`synod kv put stock/plums ripe ${config}`);
  await run('systemctl stop synod', 'a3');
  await run('mv data/a3 disk');
  await run('systemctl start synod', 'a3');
  await eventually(async () =>
    expect(await run(`synod status ${config} || true`)).toContain('member replace a3'),
  );
  await run('systemctl stop synod', 'a3');
  await run('rm -r data/a3 && mv disk data/a3');
  await run('systemctl start synod', 'a3');
  await run('systemctl stop synod', 'a1');
  await expectValue('stock/plums', 'ripe');
});

it('a majority that still has its disks loses nothing', async () => {
  const { run, expectValue } = await shop();
  await run(`synod kv put stock/plums ripe ${config}`);
  for (const id of ['a1', 'a2', 'a3']) await run('systemctl stop synod', id);
  await Promise.all(['a2', 'a3'].map((id) => run('systemctl start synod', id)));
  await expectValue('stock/plums', 'ripe');
});

it('the survivor with the most commands brings them into the forced cluster', async () => {
  const { run, follow, expectValue } = await shop();
  await run('systemctl stop synod', 'a2');
  await run(`synod kv put stock/figs dried ${config}`);
  await run('systemctl stop synod', 'a1');
  const stored = async (id: string): Promise<number> => {
    const output = await run(`synod member force ${config} --id ${id} || true`);
    const [, committed, accepted = 0] =
      /has (\d+) committed commands?(?:, and (\d+) more)?/.exec(output) ?? [];
    return Number(committed) + Number(accepted);
  };
  expect(await stored('a1')).toBeGreaterThan(await stored('a2'));
  await follow(stepsOf('Recover from quorum loss'));
  await expectValue('stock/figs', 'dried');
  expect(await run(`synod member list ${config}`)).toMatch(/^a1 .*\na2 /m);
});

it('a deleted key comes back from the history, and from a backup', async () => {
  const { run, follow, expectValue } = await shop();
  const steps = stepsOf('Recover deleted data');
  const fromBackup = steps.findIndex(
    (step) => step.type === 'command' && step.line.includes('recovery.json'),
  );
  await follow(steps.slice(0, fromBackup));
  await expectValue('stock/pears', '12');
  await run(`synod kv delete stock/pears ${config}`);
  await follow(steps.slice(fromBackup));
  await expectValue('stock/pears', '12');
});
