import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root, synod, withProject } from '../synod.js';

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

describe('synod specrefs', () => {
  it('prints one line if the specifications and the code agree', slow, async () => {
    const { status, stdout } = await synod(['specrefs']);
    expect(status).toBe(0);
    expect(stdout).toBe('217 definitions: 149 transcribed, 68 exceptions\n');
  });

  it('prints one line per mismatch', slow, async () => {
    await withProject(async (project) => {
      edit(project, ...guardEdit);
      edit(project, 'Voting.tla', '/\\ b > maxBal[a]', '/\\ b >= maxBal[a]');
      const { status, stdout } = await synod(['--project', project, 'specrefs', '--table']);
      expect(status).toBe(1);
      expect(relativize(stdout, project).split('\n')).toEqual([
        'packages/voting/src/actions.ts:20: has "b > maxBal[a]" where specs/Voting.tla:149 has "b >= maxBal[a]"',
        'packages/paxos/src/Phase2b.ts:12: has "m.bal >= maxBal[a]" where specs/Paxos.tla:117 has "m.bal > maxBal[a]"',
      ]);
    });
  });

  it('prints the committed table', slow, async () => {
    const { status, stdout } = await synod(['specrefs', '--table']);
    expect(status).toBe(0);
    expect(stdout).toBe(readFileSync(join(root, 'specs/spec-to-code.md'), 'utf8'));
  });

  it('writes the table only if there is no mismatch', slow, async () => {
    await withProject(async (project) => {
      const page = join(project, 'specs/spec-to-code.md');
      rmSync(page, { force: true });
      expect((await synod(['--project', project, 'specrefs', '--write'])).status).toBe(0);
      expect(readFileSync(page, 'utf8')).toContain('[specs/Paxos.tla:114](Paxos.tla#L114)');
      rmSync(page);
      edit(project, ...guardEdit);
      expect((await synod(['--project', project, 'specrefs', '--write'])).status).toBe(1);
      expect(() => readFileSync(page)).toThrow('ENOENT');
    });
  });

  it('prints the result as JSON', slow, async () => {
    expect(JSON.parse((await synod(['specrefs', '--json'])).stdout)).toMatchObject({
      exitCode: 0,
      counts: { definitions: 217, transcribed: 149, exceptions: 68 },
      problems: [],
    });
    await withProject(async (project) => {
      edit(project, ...guardEdit);
      const { status, stdout } = await synod(['--project', project, 'specrefs', '--json']);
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
      const { status, stderr } = await synod(['--project', project, 'specrefs']);
      expect(status).toBe(2);
      expect(relativize(stderr, project)).toMatch(/^synod: specs\/Paxos\.tla:\d+:\d+: .+(?:\n +\d* \|.*)*$/);
    });
  });
});

describe('a specification that has changed since its export', () => {
  const advice = 'run "synod export MCPaxosOne", or undo the change';
  const prefix = 'synod: MCPaxosOne: specs/Paxos.tla: has changed since MCPaxosOne was exported';

  it.each<[string, string, string, string]>([
    [
      'with the definition and the conjunct',
      '/\\ m.bal >= maxBal[a]',
      '/\\ m.bal > maxBal[a]',
      ': Phase2b has "m.bal > maxBal[a]" (line 117) where the transcription has "m.bal >= maxBal[a]" (packages/paxos/src/Phase2b.ts:12)',
    ],
    [
      'with a removed conjunct',
      '\n      /\\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])',
      '',
      ': Phase2b ends (line 120) where the transcription has "/\\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])" (packages/paxos/src/Phase2b.ts:17)',
    ],
    [
      'with a new definition',
      'Send(m) ==',
      'Quiet == msgs = {}\n\nSend(m) ==',
      ': Quiet has no counterpart in packages/paxos; add an exported function of that name tagged "@spec Paxos!Quiet", or an exception in tools/selfcheck/specrefs/src/exceptions.ts',
    ],
    [
      'with the first of several changes',
      'm.type = "1a"',
      'm.type = "1b" /\\ TRUE',
      ': Phase1b has "m.type = "1b"" (line 82) where the transcription has "m.type = "1a"" (packages/paxos/src/Phase1b.ts:12)',
    ],
    [
      'as harmless if only a comment has changed',
      'Leaders are not modelled',
      'Leaders are not shown',
      ': no transcribed definition is affected',
    ],
    ['by file name if it no longer parses', 'Send(m) ==', 'Send(m ==', ''],
  ])('is reported %s', slow, async (_, from, to, detail) => {
    await withProject(async (project) => {
      edit(project, 'Paxos.tla', from, to);
      const { status, stderr } = await synod(['--project', project, 'check', 'MCPaxosOne']);
      expect(status).toBe(2);
      expect(relativize(stderr, project)).toBe(`${prefix}${detail}${detail === '' ? ':' : ';'} ${advice}`);
    });
  });

  it('mentions that there are further changes', slow, async () => {
    await withProject(async (project) => {
      edit(project, ...guardEdit);
      edit(project, 'Paxos.tla', '/\\ m.bal > maxBal[a]\n', '/\\ m.bal # maxBal[a]\n');
      const { stderr } = await synod(['--project', project, 'check', 'MCPaxosOne']);
      expect(relativize(stderr, project)).toBe(
        `${prefix}: Phase1b has "m.bal # maxBal[a]" (line 83) where the transcription has "m.bal > maxBal[a]" (packages/paxos/src/Phase1b.ts:13), among other differences; ${advice}`,
      );
    });
  });

  it('is reported by file name if the file is not a transcribed module', slow, async () => {
    await withProject(async (project) => {
      edit(project, 'MCPaxosOne.cfg', 'INVARIANTS TypeOK Inv', 'INVARIANTS TypeOK');
      const { stderr } = await synod(['--project', project, 'check', 'MCPaxosOne']);
      expect(relativize(stderr, project)).toBe(
        `synod: MCPaxosOne: specs/MCPaxosOne.cfg: has changed since MCPaxosOne was exported: ${advice}`,
      );
    });
  });
});
