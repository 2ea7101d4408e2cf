import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { validateTraces } from '@synod/validate';
import { expect, it, onTestFinished, vi } from 'vitest';
import { initCommand } from './handler.js';
import { raft } from './raft.js';

it('writes a trace that conforms until the suggested line is deleted, and a workflow without a default test', async () => {
  const repository = mkdtempSync(join(tmpdir(), 'synod-init-'));
  onTestFinished(() => rmSync(repository, { recursive: true }));
  mkdirSync(join(repository, '.git'));
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  expect(initCommand('synod', repository, raft)).toBe(0);
  const deleted = Number(/delete line (\d+) of synod\/example.ndjson/.exec(log.mock.calls.join())?.[1]);

  const file = join(repository, 'synod/example.ndjson');
  expect(await validateTraces([file])).toMatchObject({
    verdict: 'conforms',
    unchecked: [],
  });
  const lines = readFileSync(file, 'utf8').split('\n');
  expect(new Set(lines.flatMap((line) => /"action":"(\w+)"/.exec(line)?.[1] ?? [])).size).toBe(18);
  writeFileSync(file, lines.toSpliced(deleted - 1, 1).join('\n'));
  expect((await validateTraces([file])).executions).toMatchObject([
    { divergence: { rule: { name: 'CommitRule' } } },
  ]);

  const workflow = readFileSync(join(repository, '.github/workflows/synod.yml'), 'utf8');
  expect(workflow).toContain('TEST_COMMAND: ""');
  expect(workflow).toContain('TEST_COMMAND:?');
});
