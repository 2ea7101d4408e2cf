import { expect, it } from 'vitest';
import { expectOneLine } from '../../../trace/test/synod.js';
import { selfcheck } from './selfcheck.js';

it.each([
  ['services --rounds 0', /Expected a positive integer/],
  ['deployments --nodes 5', /unknown option '--nodes'/],
  ['lifecycle', /required option '--minutes/],
  ['lifecycle --minutes 1 --upgrade-from /nowhere', /nowhere is not a built clone of synod/],
  ['soak --quota 15', /at least 16/],
  ['certificate MCPaxosTiny', /MCPaxosTiny has no certificate/],
])('rejects %s in one line', async (command, message) => {
  expectOneLine(await selfcheck(command.split(' ')), message);
});

it.each([
  ['specrefs', 'conforms'],
  ['mutants --protocol --list', 'done'],
])('%s --json prints the verdict %s', async (command, verdict) => {
  const { stdout } = await selfcheck([...command.split(' '), '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ format: 1, exitCode: 0, verdict });
});
