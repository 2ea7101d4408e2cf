import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root, withProject } from '../../../trace/test/synod.js';
import { selfcheck } from './selfcheck.js';

const slow = { timeout: 60_000 };

function edit(project: string, file: string, from: string, to: string): void {
  const path = join(project, 'specs', file);
  const text = readFileSync(path, 'utf8');
  expect(text).toContain(from);
  writeFileSync(path, text.replace(from, to));
}

/** Strips the project directory from the paths in the output. */
const relativize = (text: string, project: string): string => text.replaceAll(`${project}/`, '').trimEnd();

const guardEdit = ['Paxos.tla', '/\\ m.bal >= maxBal[a]', '/\\ m.bal > maxBal[a]'] as const;

describe('npm run selfcheck -- specrefs', () => {
  it('prints one line if the specifications and the code agree', slow, async () => {
    const { status, stdout } = await selfcheck(['specrefs']);
    expect(status).toBe(0);
    expect(stdout).toBe('217 definitions: 149 transcribed, 68 exceptions\n');
  });

  it('prints one line per mismatch', slow, async () => {
    await withProject(async (project) => {
      edit(project, ...guardEdit);
      edit(project, 'Voting.tla', '/\\ b > maxBal[a]', '/\\ b >= maxBal[a]');
      const { status, stdout } = await selfcheck(['--project', project, 'specrefs', '--table']);
      expect(status).toBe(1);
      expect(relativize(stdout, project).split('\n')).toEqual([
        'packages/voting/src/actions.ts:19: has "b > maxBal[a]" where specs/Voting.tla:149 has "b >= maxBal[a]"',
        'packages/paxos/src/Phase2b.ts:12: has "m.bal >= maxBal[a]" where specs/Paxos.tla:117 has "m.bal > maxBal[a]"',
      ]);
    });
  });

  it('prints the committed table', slow, async () => {
    const { status, stdout } = await selfcheck(['specrefs', '--table']);
    expect(status).toBe(0);
    expect(stdout).toBe(readFileSync(join(root, 'specs/spec-to-code.md'), 'utf8'));
  });

  it('writes the table only if there is no mismatch', slow, async () => {
    await withProject(async (project) => {
      const page = join(project, 'specs/spec-to-code.md');
      rmSync(page, { force: true });
      expect((await selfcheck(['--project', project, 'specrefs', '--write'])).status).toBe(0);
      expect(readFileSync(page, 'utf8')).toContain('[specs/Paxos.tla:114](Paxos.tla#L114)');
      rmSync(page);
      edit(project, ...guardEdit);
      expect((await selfcheck(['--project', project, 'specrefs', '--write'])).status).toBe(1);
      expect(() => readFileSync(page)).toThrow('ENOENT');
    });
  });

  it('prints the result as JSON', slow, async () => {
    expect(JSON.parse((await selfcheck(['specrefs', '--json'])).stdout)).toMatchObject({
      exitCode: 0,
      counts: { definitions: 217, transcribed: 149, exceptions: 68 },
      problems: [],
    });
    await withProject(async (project) => {
      edit(project, ...guardEdit);
      const { status, stdout } = await selfcheck(['--project', project, 'specrefs', '--json']);
      expect(status).toBe(1);
      expect(JSON.parse(stdout)).toMatchObject({
        exitCode: 1,
        problems: [{ type: 'text', name: 'Phase2b', specText: 'm.bal > maxBal[a]', specLine: 117 }],
      });
    });
  });

  it('exits with 2 for a module that does not parse', slow, async () => {
    await withProject(async (project) => {
      edit(project, 'Paxos.tla', 'Send(m) ==', 'Send(m ==');
      const { status, stderr } = await selfcheck(['--project', project, 'specrefs']);
      expect(status).toBe(2);
      expect(relativize(stderr, project)).toMatch(/^synod: specs\/Paxos\.tla:\d+:\d+: .+(?:\n +\d* \|.*)*$/);
    });
  });
});
