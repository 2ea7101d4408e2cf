import { InputError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import {
  dotFile,
  dotState,
  dotStep,
  json,
  ndjson,
  read,
  readSpecimen,
  specimen,
} from '../../../test/graph-files.js';

/** Returns the line and message of the error that reading the text throws. */
async function errorFor(text: string): Promise<string> {
  const error: unknown = await read(text).then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof InputError)) throw new Error(`not refused: ${String(error)}`);
  expect(error.place.file).toBe('file');
  expect(error.message).not.toContain('\n');
  return `${error.place.line ?? '-'}: ${error.message}`;
}

describe('a file that is not a complete graph is rejected', () => {
  const state = dotState(1, 'x = 0', true);
  it.each([
    ['nothing', '', /^-: The file is empty/],
    ['blanks', ' \n\n', /^-: The file is empty/],
    ['prose', 'Dear reader,\n', /^-: This is not a graph or an error trace/],
    ['DOT from another tool', 'digraph G { a -> b }\n', /^-: This is a graph, but not as TLC writes it/],
    ['truncated DOT', specimen('ConL-tlc174.dot').slice(0, 500), /^\d+: /],
    [
      'a step with an unknown state',
      dotFile([state, dotStep(1, 'A', 2)]),
      /^6: State 2 is named by a step but never/,
    ],
    ['the option strict', specimen('ConL-strict.dot'), /^-: .*"strict"/],
    ['one state with two IDs', dotFile([state, dotState(2, 'x = 0')]), /^6: Two states look the same/],
    [
      'states with different variables',
      dotFile([state, dotState(2, 'y = 0')]),
      /^6: .*variables y; expected are x/,
    ],
    ['a truncated dump', specimen('Val-tlc174.dump').slice(0, 200), /^\d+: The dump ends within state/],
    ['no S or T', '<<"X", <<1>>>>\n', /^1: Expected a state, <<"S"/],
    ['another JSON', '{"a": 1}', /^-: This JSON is neither/],
    ['truncated JSON', specimen('BadL.json').slice(0, 300), /^-: This is not JSON, or it was cut/],
    [
      'ITF',
      '{"#meta":{"format":"ITF"},"vars":["x"],"states":[]}',
      /^-: This is a trace in the Informal Trace/,
    ],
    [
      'an error trace with null',
      specimen('BadA.json').replaceAll('"odd":true', '"odd":null'),
      /null is not a value/,
    ],
  ])('%s', async (_, text, message) => {
    expect(await errorFor(text)).toMatch(message);
  });
});

describe('an invalid state graph is rejected with its line and field', async () => {
  const valid = ndjson(await readSpecimen('ConL-tlchead.dot'));
  const [header = '', first = '', second = ''] = valid.split('\n');
  const change = (from: string | RegExp, to: string): string => {
    const text = valid.replace(from, to);
    if (text === valid) throw new Error(`nothing is ${String(from)}`);
    return text;
  };

  it.each([
    [
      'another version',
      change('"graph":1', '"graph":2'),
      /^1: The header has "graph": 2, and only version 1/,
    ],
    ['an unknown field', change('"graph":1', '"graph":1,"colour":1'), /^1: The header has a field "colour"/],
    [
      'no variables',
      change('"variables":["o","x"]', '"variables":"x"'),
      /^1: The header's "variables" must be/,
    ],
    [
      'a duplicate variable',
      change('["o","x"]', '["x","x"]'),
      /^1: The header's "variables" must be distinct/,
    ],
    ['an invalid count', change('"states":6', '"states":-6'), /^1: The header's "states" must be/],
    ['no count', change('"initial":1,"steps"', '"steps"'), /^1: The header's "initial" must be/],
    [
      'a non-Boolean flag',
      change('"exact":true', '"exact":1'),
      /^1: The header's "exact" must be true or false/,
    ],
    ['model values that are not names', change('["p1","p2"]', '[1]'), /^1: The header's "modelValues"/],
    ['invalid formals', change('"graph":1', '"graph":1,"formals":{"A":[1]}'), /^1: The header's "formals"/],
    ['an empty behaviour', change('"graph":1', '"graph":1,"behaviours":[{"states":[9]}]'), /"behaviours"/],
    [
      'a loop index out of range',
      change('"graph":1', '"graph":1,"behaviours":[{"states":[0],"loop":1}]'),
      /"behaviours"/,
    ],
    ['a missing state', change(`${first}\n`, ''), /^2: Expected state 0, found 1/],
    [
      'a duplicate state',
      change(`${second}\n`, second.replace(/"values".*/, `${first.slice(first.indexOf('"values"'))}\n`)),
      /^3: State 1 is the same as state 0/,
    ],
    [
      'a state without a variable',
      change('{"o":{"#set":[]},"x":0}', '{"x":0}'),
      /^2: State 0 lacks the variable "o"/,
    ],
    [
      'an extra variable',
      change('{"o":{"#set":[]},"x":0}', '{"o":[],"x":0,"y":1}'),
      /^2: "values" has a field "y"/,
    ],
    ['an invalid value', change('"x":0', '"x":0.5'), /^2: 0.5 is not an exact integer/],
    [
      'a value nested too deeply',
      change('"x":0', `"x":${'['.repeat(100_000)}${']'.repeat(100_000)}`),
      /^2: A value is nested deeper/,
    ],
    [
      'sets nested too deeply',
      change('"x":0', `"x":${'{"#set":['.repeat(9000)}${']}'.repeat(9000)}`),
      /^2: A value is nested/,
    ],
    ['an invalid set', change('"x":0', '"x":{"#set":1}'), /^2: #set must have an array/],
    [
      'a set with an extra field',
      change('"x":0', '"x":{"#set":[],"y":1}'),
      /^2: An object with #set must have nothing else/,
    ],
    ['a flag that is not true', change('"initial":true', '"initial":1'), /^2: "initial" must be true/],
    [
      'a step with an unknown source',
      change('{"from":0', '{"from":6'),
      /^8: "from" is 6, and there is no such state/,
    ],
    [
      'a step with an unknown target',
      change(/"to":\d/, '"to":"0"'),
      /^8: "to" is "0", and there is no such state/,
    ],
    ['a step without a target', change(/,"to":\d/, ''), /^8: "to" is nothing/],
    ['an invalid action', change('"action":"Add"', '"action":1'), /^8: "action" must be a string/],
    ['invalid parameters', change('"params":["p1"]', '"params":"p1"'), /^8: "params" must be an array/],
    ['a truncated line', valid.slice(0, -5), /^20: This line is not JSON, or it was cut/],
    [
      'missing last lines',
      valid.split('\n').slice(0, -3).join('\n'),
      /^-: There are 11 steps, and 13 in the header/,
    ],
    ['an array', `${header}\n[]\n`, /^2: A step must be an object/],
    [
      'too many initial states',
      change('"initial":1,', '"initial":2,'),
      /^-: There are 1 initial states, and 2/,
    ],
  ])('%s', async (_, text, message) => {
    expect(await errorFor(text)).toMatch(message);
  });

  it.each([
    ['no states', '"states":[', '"stats":[', /A state graph has a field "stats"/],
    ['no list of steps', '"steps":[', '"steps":1,"x":[', /A state graph has a field "x"/],
    ['an invalid header', '{"header":{', '{"header":1,"x":{', /A state graph has a field "x"/],
    ['another version', '"graph":1', '"graph":"1"', /"graph": "1", and only version 1/],
  ])('as one JSON document: %s', async (_, from, to, message) => {
    const document = json(await readSpecimen('ConL-tlchead.dot'));
    expect(document).toContain(from);
    expect(await errorFor(document.replace(from, to))).toMatch(message);
  });
});
