import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { type CheckModelOptions, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const { raw } = String;

function check(json: string, body: string, cfg = '', options: CheckModelOptions = {}) {
  const file = join(temporaryDir(), 'input.json');
  writeFileSync(file, json);
  const M = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC, Json\nFile == ${JSON.stringify(file)}\n${body}\n====`;
  return checkModel(writeModel('M', { M }, cfg), options);
}

const assume = (json: string, formula: string) =>
  check(json, `J == JsonDeserialize(File)\nASSUME ${formula}`);

it.each([
  ['[1.0, 1e2, -0, 250e-1, -2147483648, 0.0e9]', 'J = <<1, 100, 0, 25, -2147483647 - 1, 0>>'],
  ['[4294967299, 2.5, 1.00000000000000000001, 1e-400]', raw`J[1] # 3 /\ J[2] # 2 /\ J[3] # 1 /\ J[4] # 0`],
  ['[9007199254740993, 9007199254740992]', 'J[1] # J[2]'],
  ['[2.50, 25e-1, 5e9, 5000000000.0]', raw`J[1] = J[2] /\ J[3] = J[4]`],
  ['[2.5, 2, 2.5, 3]', raw`Cardinality({J[i] : i \in 1..4}) = 3 /\ J[1] \notin {2, 3}`],
  ['[-0.025, 2147483648, 1E99]', raw`ToJson(J) = "[-0.025,2147483648,1e+99]" /\ ToString(J[1]) = "-0.025"`],
])('keeps the values of %s', async (json, formula) => {
  const { verdict, message } = await assume(json, formula);
  expect(verdict, message).toBe('holds');
});

it.each([
  'J < 10',
  'J + 1 = 4',
  '-J = 3',
  raw`J \notin Nat`,
  raw`<<J>> \notin Seq(Int)`,
  '1..J = {}',
  '<<7, 8, 9>>[J] = 9',
])('fails on %s', async (formula) => {
  for (const json of ['4294967299', '2.5'])
    expect(await assume(json, formula)).toMatchObject({
      reason: 'error',
      message: expect.stringContaining(json),
    });
});

it.each(['J = N', raw`J \in {0, N}`, '(N :> TRUE)[J]', 'Cardinality({J, N}) = 1', '<<J>> = <<N>>'])(
  'never takes %s for false, if the literal N is the JSON number',
  async (formula) => {
    const withNumber = (text: string) => assume(text, formula.replace('N', text));
    for (const text of ['2147483647', '-2147483648']) expect((await withNumber(text)).verdict).toBe('holds');
    for (const text of ['4294967299', '-2147483649'])
      expect((await withNumber(text)).message).toContain(`${text} does not fit in 32 bits`);
  },
);

it.each<CheckModelOptions>([
  {},
  { memoize: false },
  { workers: 2 },
  { depthFirst: true },
  { simulate: { walks: 1, depth: 3000 } },
])(
  'passes a log whose times are only stored, but not one that computes with them, with %j',
  async (options) => {
    const lines = Array.from({ length: 2000 }, (_, n) => `{"at":${1.7e12 + n},"took":${n / 2},"n":${n % 7}}`);
    const body = raw`VARIABLES l, last
Log == ndJsonDeserialize(File)
Init == l = 2 /\ last = Log[1]
Next == l <= Len(Log) /\ l' = l + 1 /\ last' = Log[l] /\ last' # last
Small == last.n < 7
Late == l > 1990 => last.at > 0`;
    const run = (invariant: string) =>
      check(
        lines.join('\n'),
        body,
        `INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANT ${invariant}`,
        options,
      );
    expect((await run('Small')).verdict).toBe('holds');
    expect(await run('Late')).toMatchObject({
      reason: 'error',
      message: expect.stringContaining('1700000001989'),
    });
  },
);
