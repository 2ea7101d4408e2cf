import { expect, it } from 'vitest';
import { check, chosen, outcomeOf, parse, proposed, split, trace } from './traces.js';

const body = (text: string) => trace(parse(text)).slice(trace([]).length);
const start = (action: string, params: string) => `{"action":"${action}","params":${params}`;
const oneVote = `${proposed}; Accept a 1 x`;

it.each([
  ['ChosenByQuorum', oneVote, 'Decide p x', '{"action":"Acc', '{"action":"Dec'],
  ['ChosenByQuorum', oneVote, 'Decide p x', start('Accept', '["b",'), start('Accept', '["a",')],
  ['ChosenByQuorum', oneVote, 'Decide p x', '{"params":{"ballot":1,', '{"params":{"ballot":2,"value":"y",'],
  ['ChosenByQuorum', oneVote, 'Decide p x', '{"action":"Dec{"action":"Acc', '{"action":"Dec'],
  ['ChosenByQuorum', oneVote, 'Decide p x', '{"action":"Conf', '{"action":"Req'],
  [
    'PromisedByQuorum',
    'Promise a 12',
    'Propose p 12 x',
    start('Promise', '["b",1'),
    start('Promise', '["a",1'),
  ],
  ['WasProposed', proposed, 'Accept a 2 y', start('Propose', '["q",2,'), start('Propose', '["q",3,')],
  ['WasRequested', 'Request k y', proposed, '{"action":"Req', '{"action":"Pro'],
  ['KeepsPromise', proposed, 'Promise a 2; Accept a 1 x', start('Accept', '["a",'), start('Accept', '["b",')],
  ['PromisesIncrease', 'Promise b 1', 'Promise a 2; Promise a 1', '{"action":"Prom', '{"action":"Prop'],
  [
    'KeepsEarlierValue',
    oneVote,
    'Promise a 2; Promise c 2; Propose q 2 y',
    '{"action":"Prom',
    '{"action":"Acc',
  ],
])(
  '%s: between %s and %s, %s may be the missing step, and %s is not',
  async (rule, before, after, useful, useless) => {
    for (const newline of ['\n', '']) {
      const withTear = (torn: string) => check(trace(parse(before)) + torn + newline + body(after));
      expect(outcomeOf(await withTear(useful))).toContain('may be the missing step');
      expect(outcomeOf(await withTear(useless))).toBe(rule);
    }
  },
);

it('lets no torn promise excuse a proposal that replaces a chosen value', async () => {
  const rest = body('Promise a 2; Promise c 2; Propose q 2 y');
  expect(outcomeOf(await check(`${trace(parse(chosen))}{"action":"Prom\n${rest}`))).toBe('KeepsEarlierValue');
});

it('takes no vote from before the proposal, or after the decision', async () => {
  const torn = '{"action":"Acc\n';
  expect(outcomeOf(await check(trace([]) + torn + body(`${oneVote}; Decide p x`) + torn))).toBe(
    'ChosenByQuorum',
  );
});

it.each([
  ['a', '{"action":"Acc\n', 'diverges'],
  ['b', '{"action":"Acc\n', 'could not tell'],
  ['b', '{"action":"Dec\n', 'diverges'],
  // A file that was cut off may have lost further lines.
  ['b', '{"action":"Dec', 'could not tell'],
])('with a file per node, if that of %s ends in %j: %s', async (node, torn, verdict) => {
  const files = split(parse(`Promise c 1; ${oneVote}; Decide p x`));
  files[`${node}.ndjson`] += torn;
  expect((await check(files)).verdict).toBe(verdict);
});

it('passes with a torn last line, but not if an unclosed value swallows other events', async () => {
  const torn = trace(parse(chosen)) + start('Request', '["k",');
  expect((await check(torn)).verdict).toBe('conforms');
  for (const gap of ['\n ', '']) {
    const swallowed = `${gap}${body('Decide p y').trim()},`;
    expect((await check(torn + swallowed + swallowed)).verdict).toBe('could not tell');
  }
});
