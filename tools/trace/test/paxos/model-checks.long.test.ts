import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectOneLine, type Run, synod, withProject } from '../synod.js';

/** Adds definitions and cfg sections to a bundled model, keeps its export fresh, and runs a command. */
async function runEdited(
  model: string,
  definitions: string,
  sections: string,
  args: readonly string[],
): Promise<Run> {
  let run: Run | undefined;
  await withProject(async (project) => {
    const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
    const edit = (path: string, change: (text: string) => string): void =>
      writeFileSync(join(project, path), change(readFileSync(join(project, path), 'utf8')));
    const editSource = (extension: string, change: (text: string) => string): void =>
      edit(`specs/${model}.${extension}`, (text) => {
        // The liveness models have no export.
        if (!model.endsWith('Live'))
          edit(`traces/tlc/${model}/manifest.json`, (manifest) =>
            manifest.replace(sha256(text), sha256(change(text))),
          );
        return change(text);
      });
    editSource('tla', (text) => text.replace(/^====/m, () => `${definitions}\n====`));
    editSource('cfg', (text) => `${text}\n${sections}\n`);
    run = await synod(['--project', project, ...args, model]);
  });
  return run as Run;
}

it.each([
  ['MCPaxosOne', ['conform']],
  ['MCPaxosOne', ['simulate', '--seeds', '1', '--model']],
  ['MCConsensusLive', ['live']],
])('a false ASSUME in %s is an error for %j', async (model, args) => {
  expectOneLine(await runEdited(model, 'ASSUME Planted == 1 = 2', '', args), /assumption Planted is false/);
});

it.each([
  ['MCPaxosOne', 'conform'],
  ['MCConsensusLive', 'live'],
])('an allowance that %s does not need can be denied in %s', async (model, command) => {
  const args = [command, '--allow', 'no-states', '--deny', 'suspicious'];
  const { status, stderr } = await runEdited(model, 'Planted == TRUE', 'POSTCONDITION Planted', args);
  expect([status, stderr]).toEqual([2, expect.stringContaining('--deny does not allow unused-allowance')]);
});

it('check rejects an invariant that the transcription lacks', async () => {
  const run = await runEdited('MCPaxosOne', 'Planted == msgs = msgs', 'INVARIANT Planted', ['conform']);
  expectOneLine(run, /invariant Planted is not defined in the TypeScript transcription/);
});

it('check fails on a violated safety property', async () => {
  const run = await runEdited('MCPaxosOne', 'Planted == [](msgs = {})', 'PROPERTY Planted', ['conform']);
  expect([run.status, run.stdout]).toEqual([1, expect.stringMatching(/^MCPaxosOne: .*Planted/m)]);
});

it('check is inconclusive if neither it nor TLC checked a property', async () => {
  const planted = ['MCPaxosOne', 'Planted == <>(msgs = {1})', 'PROPERTY Planted'] as const;
  const { status, stdout } = await runEdited(...planted, ['conform']);
  expect([status, stdout]).toEqual([
    2,
    expect.stringMatching(
      /inconclusive\n\nMCPaxosOne: not checked: property Planted: .*\n\n1 of 1 model is inconclusive: .*\n$/,
    ),
  ]);
  const unchecked = [{ kind: 'property', name: 'Planted', status: 'undecided' }];
  expect(JSON.parse((await runEdited(...planted, ['conform', '--json'])).stdout)).toMatchObject({
    exitCode: 2,
    unchecked,
    models: [{ verdict: 'could not tell', unchecked }],
  });
});

it('live names the entries of the cfg file that it does not check', async () => {
  const sections = 'INVARIANT Never PROPERTY Planted';
  const { status, stdout } = await runEdited(
    'MCConsensusLive',
    'Never == FALSE\nPlanted == <>FALSE',
    sections,
    ['live'],
  );
  expect([status, stdout]).toEqual([
    0,
    expect.stringContaining('not checked: invariant Never, property Planted: '),
  ]);
});
