import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';

const queue = String.raw`---- MODULE Queue ----
EXTENDS FiniteSets, Naturals
CONSTANT Client
VARIABLE waiting
Init == waiting = {}
Join(c) == c \notin waiting /\ Cardinality(waiting) < 3 /\ waiting' = waiting \cup {c}
Leave(c) == c \in waiting /\ waiting' = waiting \ {c}
Next == \E c \in Client : Join(c) \/ Leave(c)
====`;

const untested = 'Cardinality(waiting)';
const larger = ['--constant', 'Client={a, b, c, d}'];

async function check(...args: readonly string[]) {
  const cwd = writeFiles({ 'Queue.tla': queue, 'Queue.cfg': 'CONSTANT Client = {a, b} INIT Init NEXT Next' });
  const result = await synod(['check', ...args], { cwd });
  return { ...result, read: (file: string) => readFileSync(join(cwd, file), 'utf8') };
}

it.each(['Queue.tla', '.'])('lists a condition in every report of %s', async (input) => {
  const { status, stdout, read } = await check(input, '--conditions', '--junit', 'r.xml', '--html', 'r.html');
  expect(status).toBe(0);
  expect(stdout).toContain('2 tested, 1 untested');
  for (const report of [stdout, read('r.xml'), read('r.html')]) expect(report).toContain(untested);
  expect((await check(input, '--conditions', '--json')).stdout).toMatch(/"values":\s*\[\s*true\s*\]/);
  expect((await check(input)).stdout).not.toContain(untested);
});

it.each(['Queue.tla', '.'])('lets --deny refuse %s, until the model is large enough', async (input) => {
  const args = [input, '--conditions', '--deny', 'untested-condition'];
  expect((await check(...args)).status).toBe(2);
  const { status, stdout } = await check(...args, ...larger);
  expect(status).toBe(0);
  expect(stdout).toContain('does not prove');
});

it.each([
  ['Queue.tla', '--simulate'],
  ['Queue.tla', '--engine=tlc'],
  ['.', '--depth-first'],
])('refuses %s %s', async (...args) => {
  const { status, stdout, stderr } = await check(...args, '--conditions');
  expect(status).toBe(2);
  expect(stdout + stderr).toContain('--conditions');
});
