import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { synod, withProject } from '../synod.js';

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
      ': Quiet has no counterpart in packages/paxos; add an exported function of that name tagged "@spec Paxos!Quiet", or an exception in packages/quotes/src/exceptions.ts',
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
      const { status, stderr } = await synod(['--project', project, 'conform', 'MCPaxosOne']);
      expect(status).toBe(2);
      expect(relativize(stderr, project)).toBe(`${prefix}${detail}${detail === '' ? ':' : ';'} ${advice}`);
    });
  });

  it('mentions that there are further changes', slow, async () => {
    await withProject(async (project) => {
      edit(project, ...guardEdit);
      edit(project, 'Paxos.tla', '/\\ m.bal > maxBal[a]\n', '/\\ m.bal # maxBal[a]\n');
      const { stderr } = await synod(['--project', project, 'conform', 'MCPaxosOne']);
      expect(relativize(stderr, project)).toBe(
        `${prefix}: Phase1b has "m.bal # maxBal[a]" (line 83) where the transcription has "m.bal > maxBal[a]" (packages/paxos/src/Phase1b.ts:13), among other differences; ${advice}`,
      );
    });
  });

  it('is reported by file name if the file is not a transcribed module', slow, async () => {
    await withProject(async (project) => {
      edit(project, 'MCPaxosOne.cfg', 'INVARIANTS TypeOK Inv', 'INVARIANTS TypeOK');
      const { stderr } = await synod(['--project', project, 'conform', 'MCPaxosOne']);
      expect(relativize(stderr, project)).toBe(
        `synod: MCPaxosOne: specs/MCPaxosOne.cfg: has changed since MCPaxosOne was exported: ${advice}`,
      );
    });
  });
});
