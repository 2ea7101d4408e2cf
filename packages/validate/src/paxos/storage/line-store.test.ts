import { parametersJson } from '@synod/trace-validation/internal';
import { TraceParser } from '@synod/trace-validation/schemas/internal';
import { expect, it } from 'vitest';
import { RunLines } from '../run-lines.js';

const values = ['a', '', '1', 'a "b"\n\ud800', 1, -1, 0.5, 1e21, 1e-7, true, [1], { b: 1, a: 2 }];

it.each(values.map((value) => [value]))('quotes parameters with %j as they were logged', (x) => {
  const logged = [
    { trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: ['a'] } },
    { action: 'Request', params: { value: x, node: x } },
    { action: 'Request', params: { node: 'a', value: null, group: x } },
    { action: 'PromiseAll', params: { group: x, ballot: 2 ** 40, node: x } },
    { action: 'Accept', params: { value: x, ballot: 1, slot: x, group: x, node: x } },
    { action: 'Accept', params: [x, x, 1, x, x] },
    { action: 'Decide', params: { node: 'a', slot: x, value: 2, group: 'g' }, process: 'p', seq: 0 },
  ];
  const text = logged.map((line) => `${JSON.stringify(line)}\n`).join('');
  const parser = new TraceParser({ file: 'run', rawParameters: true });
  parser.push(text);
  const { header, events } = parser.finish();
  const lines = new RunLines(header, [['run']], false);
  for (const event of events) lines.push(event);
  const expected = events.map(({ process, seq, place: { file, line }, parameters }) =>
    JSON.stringify({ process, seq, file, line, params: parameters && parametersJson(parameters) }),
  );
  expect(events.map((_, index) => JSON.stringify(lines.at(index).logged))).toEqual(expected);
});
