import { mkdirSync, writeFileSync } from 'node:fs';
import { temporaryDir } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { dispatchCheck } from './dispatch-check.js';

it.each([
  ['check', 'check'],
  ['check MCPaxosTiny MCVoting --junit report.xml', 'check'],
  ['check MCPaxosTini', 'check'],
  ['check Lock.tla Door.tla', 'check'],
  ['check Small.cfg --limit 5', 'check'],
  ['check Lock.tla --cfg Small.cfg', 'explore'],
  ['check --timeout 5 specs/Lock.tla', 'explore'],
  ['check --spec Lock.tla run.ndjson', 'validate'],
  ['check - --spec Lock.tla', 'validate'],
  ['check app.log', 'validate'],
  ['check runs', 'validate'],
  ['check missing', 'validate'],
  ['check ./MCPaxosTiny', 'validate'],
  // Neither may fall back to the bundled models, which would pass.
  ['check missing --together', 'validate'],
  ['check --spec Lock.tla', 'validate'],
  ['--no-color check -- -odd.ndjson', 'validate'],
])('synod %s runs %s', async (call, target) => {
  const cwd = process.cwd();
  process.chdir(temporaryDir());
  onTestFinished(() => process.chdir(cwd));
  for (const name of ['runs', 'MCPaxosTiny']) mkdirSync(name);
  for (const name of ['Lock.tla', 'Door.tla', 'Small.cfg']) writeFileSync(name, '');
  expect((await dispatchCheck(call.split(' '))).args.join(' ')).toBe(call.replace('check', target));
});

it('rejects an option that the bundled models would ignore', async () => {
  await expect(dispatchCheck(['check', 'MCPaxosTiny', '--limit', '5'])).rejects.toThrow(
    '--limit does not apply',
  );
});
