import { expect, it } from 'vitest';
import { startMachines } from './operations.js';

const config = '--config /etc/synod/synod.json';

it('after a restore, the commands that members and "synod status" suggest work verbatim', async () => {
  const cluster = await startMachines();
  const run = async (line: string, on?: string): Promise<string> => {
    const { output } = await cluster.run({ type: 'command', line, on, shown: undefined });
    return output;
  };
  await run(`synod backup shop.backup ${config}`);
  await cluster.run({ type: 'lost', members: ['a1', 'a2', 'a3'] });
  await run(`synod restore shop.backup ${config} --id a1`);
  await run(`synod serve ${config} --id a1`, 'a1');
  const startupOutput = await run(`synod serve ${config} --id a3`, 'a3');
  await run(`synod serve ${config} --id a2`, 'a2');

  const advice = /^a2 is waiting to be added: run "(synod member add a2 [^"]*)"\.$/m;
  await expect.poll(() => run(`synod status ${config}`), { timeout: 60_000 }).toMatch(advice);
  const [, statusAdvice = ''] = advice.exec(await run(`synod status ${config}`)) ?? [];
  expect(await run(statusAdvice)).toBe('The members are now a1, a2.\n');
  const [, memberAdvice = ''] =
    /^a3 is waiting to be added to the cluster\. Run: (.*)$/m.exec(startupOutput) ?? [];
  expect(await run(memberAdvice)).toBe('The members are now a1, a2, a3.\n');
});
