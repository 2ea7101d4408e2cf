import { describe, expect, it } from 'vitest';
import { fixtureText } from '../../../state-space/test/graph-files.js';
import { inChunks, rejectionOf } from '../../test/traces.js';
import type { Trace } from '../trace.js';
import { readExecution } from './any-format.js';

const read = (text: string, size = 1_000_000): Promise<Trace> =>
  readExecution({ chunks: inChunks(new TextEncoder().encode(text), size), file: 'log' });

const expectedFormats =
  'expected a trace that starts with {"trace": 1, …}, a trace in the Informal Trace Format, or an error trace written by TLC with -dumpTrace json.';

describe('the trace format is detected from the content', () => {
  const trace = '{"trace":1,"spec":"P"}\n{"action":"A"}\n';
  const itf = '{"vars":["x"],"states":[{"x":1}]}';
  it.each([
    ['synod', trace],
    ['synod', ` \r\n\n${trace}`],
    ['synod', `\ufeff${trace}`],
    ['synod', '[{"trace":1,"spec":"P"},\n{"action":"A"}]'],
    ['synod', '[7] {req=7} {"trace":1,"spec":"P"}\n[7] {req=8} {"action":"A"}\n'],
    ['synod', '{\n  "spec": "P",\n  "trace": 1\n}{\n  "action": "A"\n}\n'],
    ['synod', trace.replaceAll('{"', 'node2  | {"')],
    ['synod', trace.replace('{"trace":1,', '{"constants":{"vars":[],"states":{"trace":"}"}},"trace":1,')],
    ['synod', trace.replace('{', '{"meta":{"counterexample":1},')],
    ['itf', itf],
    ['itf', `\ufeff${itf}`],
    ['itf', itf.replace('{', '{"#meta":{"trace":1,"counterexample":{}},')],
    ['itf', '{\n  "states": [\n {"x": 1}\n],\n "vars": ["x"]\n}\n'],
    ['tlc', fixtureText('BadP.json')],
    ['tlc', '{"vars":["x"],"counterexample":{"state":[[1,{"x":1}]],"action":[]}}'],
    ['tlc', '{"state":[[1,{"x":1}]],"action":[]}'],
  ])('%s: %s', async (format, text) => {
    for (const size of [1, 1_000_000]) expect((await read(text, size)).header.format).toBe(format);
    expect((await readExecution({ chunks: [text], file: 'log' })).header.format).toBe(format);
  });

  it.each([
    ['an empty file', '', 'log: the file is empty; expected a trace.'],
    ['a whitespace-only file', ' \n\n', 'log: the file is empty; expected a trace.'],
    ['prose', 'Dear reader,\n', `log: unrecognized format; ${expectedFormats}`],
    ['gzip', '\x1f\x8b\x08', `log: unrecognized format; ${expectedFormats}`],
    ['an array', '[{"a":1}]', `log: unrecognized format; ${expectedFormats}`],
    ['unrelated JSON', '{"a":1}', `log: unrecognized format; ${expectedFormats}`],
    [
      'a state graph',
      '{"graph":1,"variables":["x"],"states":0}\n',
      `log: this is a state graph, not a trace; ${expectedFormats}`,
    ],
    [
      'a state graph as one JSON document',
      '{"header":{},"states":[],"steps":[]}',
      `log: this is a state graph, not a trace; ${expectedFormats}`,
    ],
    [
      'a trace without its header',
      '{"action":"A","state":{}}\n',
      'log:1: the first line must be the header: an object with "trace": 1 and the name of the TLA+ module in "spec".',
    ],
    [
      'a trace with a field of another format',
      '{"trace":1,"spec":"P","states":[]}\n{"action":"A"}\n',
      'log:1: the header has an unknown field "states"; put custom data in "meta".',
    ],
    [
      'a trace after unrelated lines',
      'Attaching to node1\n{"trace":1,"spec":"P"}\n{"action":"A"}\n',
      'log:1: this line is not JSON, or it is truncated; expected one JSON object per line.',
    ],
  ])('%s is rejected', async (_, text, message) => {
    for (const size of [1, 1_000_000]) expect(await rejectionOf(() => read(text, size))).toBe(message);
  });
});
