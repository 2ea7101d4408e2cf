import { InputError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import {
  dotFile,
  dotState,
  dotStep,
  fixtureText,
  json,
  ndjson,
  read,
  readFixture,
} from '../../../test/graph-files.js';

/** Returns the line and message of the error that reading the text throws. */
async function errorFor(text: string): Promise<string> {
  const error: unknown = await read(text).then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof InputError)) throw new Error(`not rejected: ${String(error)}`);
  expect(error.place.file).toBe('file');
  expect(error.message).not.toContain('\n');
  return `${error.place.line ?? '-'}: ${error.message}`;
}

describe('a file that is not a complete graph is rejected', () => {
  const state = dotState(1, 'x = 0', true);
  it.each([
    ['an empty file', '', /^-: The file is empty/],
    ['only whitespace', ' \n\n', /^-: The file is empty/],
    ['prose', 'Dear reader,\n', /^-: This is not a state graph or an error trace/],
    ['DOT from another tool', 'digraph G { a -> b }\n', /^-: This DOT graph was not written by TLC/],
    ['truncated DOT', fixtureText('ConL-tlc174.dot').slice(0, 500), /^\d+: /],
    [
      'a step with an unknown state',
      dotFile([state, dotStep(1, 'A', 2)]),
      /^6: A transition refers to state 2, which is not in the graph/,
    ],
    ['DOT dumped with the "strict" option', fixtureText('ConL-strict.dot'), /^-: .*"strict"/],
    [
      'one state with two IDs',
      dotFile([state, dotState(2, 'x = 0')]),
      /^6: Two states are indistinguishable/,
    ],
    ['states with different variables', dotFile([state, dotState(2, 'y = 0')]), /^6: .*variables x, got y/],
    [
      'a truncated dump',
      fixtureText('Val-tlc174.dump').slice(0, 200),
      /^\d+: The dump ends in the middle of state/,
    ],
    ['a tuple tagged neither "S" nor "T"', '<<"X", <<1>>>>\n', /^1: Expected a state, <<"S"/],
    ['unrelated JSON', '{"a": 1}', /^-: This JSON is neither/],
    ['truncated JSON', fixtureText('BadL.json').slice(0, 300), /^-: This is not JSON, or it is truncated/],
    [
      'ITF',
      '{"#meta":{"format":"ITF"},"vars":["x"],"states":[]}',
      /^-: This is a trace in the Informal Trace/,
    ],
    [
      'an error trace with null',
      fixtureText('BadA.json').replaceAll('"odd":true', '"odd":null'),
      /null is not a value/,
    ],
  ])('%s', async (_, text, message) => {
    expect(await errorFor(text)).toMatch(message);
  });
});

describe('an invalid state graph is rejected with its line and field', async () => {
  const valid = ndjson(await readFixture('ConL-tlchead.dot'));
  const [header = '', first = '', second = ''] = valid.split('\n');
  const change = (from: string | RegExp, to: string): string => {
    const text = valid.replace(from, to);
    if (text === valid) throw new Error(`no match for ${String(from)}`);
    return text;
  };

  it.each([
    [
      'an unsupported version',
      change('"graph":1', '"graph":2'),
      /^1: The header has "graph": 2, but only version 1/,
    ],
    [
      'an unknown field',
      change('"graph":1', '"graph":1,"colour":1'),
      /^1: The header has an unknown field "colour"/,
    ],
    [
      'no variables',
      change('"variables":["o","x"]', '"variables":"x"'),
      /^1: The header's "variables" must be/,
    ],
    [
      'a duplicate variable',
      change('["o","x"]', '["x","x"]'),
      /^1: The header's "variables" must be an array of distinct/,
    ],
    ['an invalid count', change('"states":6', '"states":-6'), /^1: The header's "states" must be/],
    ['a missing count', change('"initial":1,"steps"', '"steps"'), /^1: The header's "initial" must be/],
    [
      'a non-Boolean flag',
      change('"exact":true', '"exact":1'),
      /^1: The header's "exact" must be true or false/,
    ],
    ['model values that are not names', change('["p1","p2"]', '[1]'), /^1: The header's "modelValues"/],
    ['invalid formals', change('"graph":1', '"graph":1,"formals":{"A":[1]}'), /^1: The header's "formals"/],
    [
      'a behaviour with an unknown state',
      change('"graph":1', '"graph":1,"behaviours":[{"states":[9]}]'),
      /"behaviours"/,
    ],
    [
      'a loop index out of range',
      change('"graph":1', '"graph":1,"behaviours":[{"states":[0],"loop":1}]'),
      /"behaviours"/,
    ],
    ['a missing state', change(`${first}\n`, ''), /^2: Expected state 0, got 1/],
    [
      'a duplicate state',
      change(`${second}\n`, second.replace(/"values".*/, `${first.slice(first.indexOf('"values"'))}\n`)),
      /^3: State 1 is a duplicate of state 0/,
    ],
    [
      'a state without a variable',
      change('{"o":{"#set":[]},"x":0}', '{"x":0}'),
      /^2: State 0 is missing the variable "o"/,
    ],
    [
      'an extra variable',
      change('{"o":{"#set":[]},"x":0}', '{"o":[],"x":0,"y":1}'),
      /^2: "values" has an unknown field "y"/,
    ],
    ['an invalid value', change('"x":0', '"x":0.5'), /^2: 0.5 is not an integer/],
    [
      'a value nested too deeply',
      change('"x":0', `"x":${'['.repeat(100_000)}${']'.repeat(100_000)}`),
      /^2: A value is nested more/,
    ],
    [
      'sets nested too deeply',
      change('"x":0', `"x":${'{"#set":['.repeat(9000)}${']}'.repeat(9000)}`),
      /^2: A value is nested/,
    ],
    ['an invalid set', change('"x":0', '"x":{"#set":1}'), /^2: #set must be an array/],
    [
      'a set with an extra field',
      change('"x":0', '"x":{"#set":[],"y":1}'),
      /^2: An object with #set must have no other keys/,
    ],
    ['a flag that is not true', change('"initial":true', '"initial":1'), /^2: "initial" must be true/],
    [
      'a step with an unknown source',
      change('{"from":0', '{"from":6'),
      /^8: "from" must be the index of a state, got 6/,
    ],
    [
      'a step with an unknown target',
      change(/"to":\d/, '"to":"0"'),
      /^8: "to" must be the index of a state, got "0"/,
    ],
    ['a step without a target', change(/,"to":\d/, ''), /^8: "to" must be the index of a state, got nothing/],
    ['an invalid action', change('"action":"Add"', '"action":1'), /^8: "action" must be a string/],
    ['invalid parameters', change('"params":["p1"]', '"params":"p1"'), /^8: "params" must be an array/],
    ['a truncated line', valid.slice(0, -5), /^20: This line is not JSON, or it is truncated/],
    [
      'missing last lines',
      valid.split('\n').slice(0, -3).join('\n'),
      /^-: Found 11 transitions, but the header declares 13/,
    ],
    ['a line that is an array', `${header}\n[]\n`, /^2: A transition must be an object/],
    [
      'fewer initial states than declared',
      change('"initial":1,', '"initial":2,'),
      /^-: Found 1 initial states, but the header declares 2/,
    ],
  ])('%s', async (_, text, message) => {
    expect(await errorFor(text)).toMatch(message);
  });

  it.each([
    ['no states', '"states":[', '"stats":[', /A state graph has an unknown field "stats"/],
    ['no list of steps', '"steps":[', '"steps":1,"x":[', /A state graph has an unknown field "x"/],
    ['an invalid header', '{"header":{', '{"header":1,"x":{', /A state graph has an unknown field "x"/],
    ['an unsupported version', '"graph":1', '"graph":"1"', /"graph": "1", but only version 1/],
  ])('as one JSON document: %s', async (_, from, to, message) => {
    const document = json(await readFixture('ConL-tlchead.dot'));
    expect(document).toContain(from);
    expect(await errorFor(document.replace(from, to))).toMatch(message);
  });
});
