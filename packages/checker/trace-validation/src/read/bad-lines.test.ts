import { describe, expect, it } from 'vitest';
import { fileOf, rejectionOf } from '../../test/traces.js';
import { readTrace } from './parser.js';

const minimalHeader = '{"trace":1,"spec":"Lock"}';
const step = '{"action":"Phase1a"}';

const read = (...lines: string[]): ReturnType<typeof readTrace> =>
  readTrace({ chunks: [fileOf(...lines)], file: 'log' });

describe('a file that is not a trace is rejected', () => {
  const header = (fields: string): [string, string] => [`{"trace":1,"spec":"P",${fields}}`, step];
  it.each<[string, string[], string]>([
    ['an empty file', [], 'log: the file is empty; expected a trace that starts with a header line.'],
    ['blank lines', ['', '  '], 'log: the file is empty; expected a trace that starts with a header line.'],
    [
      'no events',
      [minimalHeader],
      'log: the trace has no events, so there is nothing to validate. Log each step, and flush the file before the program exits.',
    ],
    [
      'a header followed only by blank lines',
      [minimalHeader, '', ' '],
      'log: the trace has no events, so there is nothing to validate. Log each step, and flush the file before the program exits.',
    ],
    [
      'no header',
      [step],
      'log:1: the first line must be the header: an object with "trace": 1 and the name of the TLA+ module in "spec".',
    ],
    [
      'an invalid header',
      ['[1]', step],
      'log:1: the first line must be the header: an object with "trace": 1 and the name of the TLA+ module in "spec".',
    ],
    [
      'a truncated header',
      ['{"trace":1,"spec"', step],
      'log:1: this line is not JSON, or it is truncated; expected one JSON object per line.',
    ],
    [
      'an unsupported version',
      ['{"trace":2,"odd":1}', step],
      'log:1: trace: unsupported format version 2; expected 1.',
    ],
    [
      'a non-numeric version',
      ['{"trace":"1"}', step],
      'log:1: trace: unsupported format version "1"; expected 1.',
    ],
    ['no module', ['{"trace":1}', step], 'log:1: spec must be a string, but is missing.'],
    ['an empty module name', ['{"trace":1,"spec":""}', step], 'log:1: spec must not be empty, but is "".'],
    [
      'a mistyped field',
      header('"hiden":["A"]'),
      'log:1: the header has an unknown field "hiden" (did you mean hidden?); put custom data in "meta".',
    ],
    [
      'a mistyped required field',
      ['{"trace":1,"sepc":"P"}', step],
      'log:1: the header has an unknown field "sepc" (did you mean spec?); put custom data in "meta".',
    ],
    [
      'an unknown field',
      header('"__proto__":1'),
      'log:1: the header has an unknown field "__proto__"; put custom data in "meta".',
    ],
    [
      'an unknown order',
      header('"order":"partial"'),
      'log:1: order must be "total", "clock", "causal" or "interval", but is "partial".',
    ],
    [
      'invalid hidden actions',
      header('"hidden":"A"'),
      'log:1: hidden must be an array of action names, but is "A".',
    ],
    ['an invalid hidden action', header('"hidden":["A",5]'), 'log:1: hidden[1] must be a string, but is 5.'],
    [
      'invalid constants',
      header('"constants":[]'),
      'log:1: constants must be an object that maps constants to values, but is an array.',
    ],
    [
      'an invalid constant',
      header('"constants":{"N":[null]}'),
      'log:1: constants.N[0]: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    [
      'a partial constant',
      header('"constants":{"N":{"#contains":[]}}'),
      'log:1: constants.N: Unexpected tag #contains.',
    ],
    [
      'an invalid init',
      header('"init":1'),
      'log:1: init must be an object that maps variables to values, but is 1.',
    ],
    [
      'an invalid value in init',
      header('"init":{"x":{"a":0.1}}'),
      'log:1: init.x.a: 0.1 is not an integer: use a smaller unit, or a string.',
    ],
    ['an invalid model', header('"model":null'), 'log:1: model must be a string, but is null.'],
  ])('%s', async (_, lines, message) => {
    expect(await rejectionOf(() => read(...lines))).toBe(message);
  });

  it('a truncated header and nothing else', async () => {
    const reading = readTrace({ chunks: ['{"trace":1,"sp'], file: 'log' });
    expect(await rejectionOf(() => reading)).toMatch(/^log:1: this line is not JSON, or it is truncated/);
  });

  it('a trace whose only event is truncated', async () => {
    const reading = readTrace({ chunks: [`${minimalHeader}\n{"acti`], file: 'log' });
    expect(await rejectionOf(() => reading)).toMatch(/^log: the trace has no events/);
  });
});

describe('a line that is not an event is rejected', () => {
  const emptyEventMessage = 'log:3: the event is empty: it needs a non-empty "action", "state" or "derived".';
  it.each<[string, string]>([
    [
      '{"action":"A"',
      'log:3: this line is not JSON: an object is not closed; add the missing "}", unless the line was truncated.',
    ],
    ['{"action":"A" "meta":1}', 'log:3: this line is not JSON: add the missing comma before column 15.'],
    [
      '// a note',
      'log:3: this line is not JSON: comments are not allowed; remove the one that starts with //.',
    ],
    [
      '{"action":"A","meta":NaN}',
      'log:3: this line is not JSON: NaN is not a JSON number, although Python writes it; use null or a string instead.',
    ],
    [
      minimalHeader,
      'log:3: found a second header (the first is on line 1). Each run needs its own file; the program may have appended to the trace of an earlier run.',
    ],
    ['null', 'log:3: the event must be an object, but is null.'],
    ['[]', 'log:3: the event must be an object, but is an array.'],
    ['"A"', 'log:3: the event must be an object, but is "A".'],
    ['{}', emptyEventMessage],
    ['{"process":"p","seq":0,"meta":"A"}', emptyEventMessage],
    ['{"state":{}}', emptyEventMessage],
    ['{"state":{},"derived":{}}', emptyEventMessage],
    [
      '{"params":{"a":1},"state":{"x":1}}',
      'log:3: "params" requires "action". Name the action, or omit the parameters.',
    ],
    [
      '{"actoin":"A"}',
      'log:3: the event has an unknown field "actoin" (did you mean action?); put parameters in "params", variables in "state" and custom data in "meta".',
    ],
    [
      '{"action":"A","timestamp":1,"seq":"x"}',
      'log:3: the event has an unknown field "timestamp"; put parameters in "params", variables in "state" and custom data in "meta".',
    ],
    ['{"action":5}', 'log:3: action must be a string, but is 5.'],
    ['{"action":""}', 'log:3: action must not be empty, but is "".'],
    ['{"action":null}', 'log:3: action must be a string, but is null.'],
    [
      '{"action":"A","params":"a1"}',
      'log:3: params must be an object keyed by parameter name or an array of all parameters in order, but is "a1".',
    ],
    [
      '{"action":"A","params":{"a":null}}',
      'log:3: params.a: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    [
      '{"action":"A","params":[1,null]}',
      'log:3: params[1]: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    ['{"state":[1]}', 'log:3: state must be an object that maps variables to values, but is an array.'],
    [
      '{"state":{"x":{"a":[0.5]}}}',
      'log:3: state.x.a[0]: 0.5 is not an integer: use a smaller unit, or a string.',
    ],
    [
      '{"derived":{"x":null}}',
      'log:3: derived.x: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    ['{"action":"A","process":1}', 'log:3: process must be a string, but is 1.'],
    ['{"action":"A","process":""}', 'log:3: process must not be empty, but is "".'],
    ['{"action":"A","seq":"0"}', 'log:3: seq must be an integer, but is "0".'],
    ['{"action":"A","seq":0.5}', 'log:3: seq must be an integer, but is 0.5.'],
    ['{"action":"A","seq":-1}', 'log:3: seq must not be negative, but is -1.'],
    [
      '{"action":"A","clock":[1]}',
      'log:3: clock must be an object that maps process names to integers, but is an array.',
    ],
    ['{"action":"A","clock":{"p":"1"}}', 'log:3: clock.p must be an integer, but is "1".'],
    ['{"action":"A","clock":{"p q":-1}}', 'log:3: clock["p q"] must not be negative, but is -1.'],
    ['{"action":"A","clock":{"__proto__":"x"}}', 'log:3: clock: __proto__ is not a valid process name.'],
    ['{"action":"A","start":"now"}', 'log:3: start must be a number, but is "now".'],
    ['{"action":"A","end":1e999}', 'log:3: end must be a number, but is Infinity.'],
  ])('%s', async (line, message) => {
    expect(await rejectionOf(() => read(minimalHeader, step, line))).toBe(message);
  });

  it('with a short message, however long its names and values are', async () => {
    const long = 'x\\n'.repeat(1_000_000);
    const lines = [
      `{"${long}":1}`,
      `{"action":"A","seq":"${long}"}`,
      `{"state":{"${long}":null}}`,
      `{"state":{"x":{"${long}":null}}}`,
    ];
    for (const line of lines)
      expect((await rejectionOf(() => read(minimalHeader, line))).length).toBeLessThan(300);
  });

  it('however deeply it is nested', async () => {
    const deep = `${'['.repeat(50_000)}${']'.repeat(50_000)}`;
    expect(await rejectionOf(() => read(minimalHeader, deep))).toBe(
      'log:2: the event must be an object, but is an array.',
    );
    expect(await rejectionOf(() => read(minimalHeader, `{"action":${deep}}`))).toBe(
      'log:2: action must be a string, but is an array.',
    );
    expect(await rejectionOf(() => read(minimalHeader, `{"state":{"x":${deep}}}`))).toMatch(
      /^log:2: state\.x: the value is nested more/i,
    );
    expect((await read(minimalHeader, `{"action":"A","meta":${deep}}`)).events).toHaveLength(1);
  });
});
