import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root, synod, withFolder } from '../synod.js';

const page = readFileSync(join(root, 'docs/reference/paxos-step-by-step.md'), 'utf8');
const block = (language: string): string =>
  new RegExp(`\`\`\`${language}(?: \\S+)?\\n(.*?)\`\`\``, 's').exec(page)?.[1] ?? '';
const log = block('log');
const line = (text: string): string => `2026-03-02 09:14:02,000 INFO ${text}\n`;

/** Runs the page's command. Returns the exit code, followed by the output. */
async function validate(logs: { readonly [file: string]: string }, changes: object = {}): Promise<string> {
  let result = '';
  await withFolder(async (cwd) => {
    for (const [file, text] of Object.entries(logs)) writeFileSync(join(cwd, file), text);
    writeFileSync(join(cwd, 'paxos.map.json'), JSON.stringify({ ...JSON.parse(block('json')), ...changes }));
    const files = 'paxos.log' in logs ? 'paxos.log' : `--together ${Object.keys(logs).join(' ')}`;
    const [command = ''] = block('console').split('\n');
    const args = command.replace('paxos.log', files).split(' ').slice(2);
    const { status, stdout, stderr } = await synod(args, { cwd });
    result = `exit ${status}\n${stdout}${stderr}`;
  });
  return result;
}

describe('the page on validating a log against Paxos.tla', () => {
  it('shows a log that conforms, with inferred constants', async () => {
    const result = await validate({ 'paxos.log': log });
    expect(result).toMatch(/^exit 0/);
    expect(result).toContain('Value = ["apple"]; Quorum = the majorities of Acceptor');
  });

  it('shows how to merge per-node logs by timestamp', async () => {
    const outputOf = (node: string): string =>
      log
        .split(/^/m)
        .filter((text) => text.includes(`INFO ${node}`))
        .join('');
    const fields = JSON.parse(`{${block('jsonc').replace(/,\s*$/, '')}}`) as object;
    const result = await validate({ 'b.log': outputOf('node-2'), 'a.log': outputOf('node-1') }, fields);
    expect(result).toMatch(/^exit 0/);
    expect(result).not.toContain('no line matches');
  });

  it('relies on "repeatable", which the error suggests if a promise is logged twice', async () => {
    expect(await validate({ 'paxos.log': log }, { repeatable: undefined })).toMatch(
      /^exit 1.*repeated step\? paxos.log:4 .* as paxos.log:3\. .*"repeatable": \["Phase1b"\]/s,
    );
  });

  it('relies on "constants", which the error suggests if they cannot be inferred', async () => {
    expect(await validate({ 'paxos.log': log }, { constants: { Value: ['apple'] } })).toMatch(
      /^exit 2.*Add "constants":\{"Acceptor":\["node-1","node-2"\]\}/s,
    );
  });

  it('counts an acceptor that is listed twice only once', async () => {
    const minority = log.replaceAll(/^.*node-2 .*\n/gm, '');
    const constants = { Acceptor: ['node-1', 'node-1', 'node-2'] };
    expect(await validate({ 'paxos.log': minority }, { constants })).toMatch(/^exit 1.*paxos.log:3: /s);
  });

  it.each([
    ['a second value in a ballot', ['node-1 propose ballot=(1, 1) value=pear']],
    [
      'a forgotten promise',
      ['node-3 prepare ballot=(2, 3)', 'node-2 promise ballot=(2, 3)', 'node-2 promise ballot=(1, 1)'],
    ],
    [
      'a proposal without a quorum of promises',
      [
        'node-3 prepare ballot=(2, 3)',
        'node-3 promise ballot=(2, 3)',
        'node-3 propose ballot=(2, 3) value=pear',
      ],
    ],
  ])('still detects %s', async (_, texts) => {
    const result = await validate({ 'paxos.log': log + texts.map(line).join('') });
    expect(result).toMatch(new RegExp(`^exit 1.*paxos.log:${9 + texts.length}: `, 's'));
    expect(result).not.toContain('repeated step?');
  });
});
