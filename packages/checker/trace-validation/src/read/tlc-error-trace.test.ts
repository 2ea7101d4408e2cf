import { matches } from '@synod/state-space/internal';
import { describe, expect, it } from 'vitest';
import { fixtureText, readFixture } from '../../../state-space/test/graph-files.js';
import { observedJson, rejectionOf } from '../../test/traces.js';
import type { Trace } from '../trace.js';
import { readExecution } from './any-format.js';

const read = (text: string): Promise<Trace> => readExecution({ chunks: [text], file: 'log' });

describe('a TLC error trace', () => {
  it('starts in its first state, and has its steps as events', async () => {
    const { header, events, warnings } = await read(fixtureText('BadL.json'));
    expect(header).toMatchObject({ format: 'tlc', spec: undefined, hidden: [], order: 'total' });
    expect(header.init).toEqual(
      new Map([
        ['o', { type: 'resembles', json: [] }],
        ['x', { type: 'resembles', json: 0 }],
      ]),
    );
    expect(events.map(({ action, state }) => [action, observedJson(state)])).toEqual([
      ['Add', { o: ['p2'], x: 0 }],
      ['Inc', { o: ['p2'], x: 1 }],
      ['Reset', { o: ['p2'], x: 0 }],
      // The lasso closes.
      ['Inc', { o: ['p2'], x: 1 }],
    ]);
    expect(events.map(({ parameters }) => parameters)).toEqual([
      { by: 'name', values: new Map([['p', { type: 'resembles', json: 'p2' }]]) },
      undefined,
      undefined,
      undefined,
    ]);
    expect(warnings).toEqual([]);
  });

  it('has patterns that each match one state of the specification', async () => {
    const { graph } = await readFixture('ConL-tlchead.dot');
    const { header, events } = await read(fixtureText('BadL.json'));
    const countMatching = (values: Trace['header']['init']): number =>
      Array.from({ length: graph.size }, (_, state) => graph.values(state)).filter((state) =>
        graph.variables.every((name, i) => {
          const pattern = values.get(name);
          return pattern !== undefined && matches(pattern, state[i] ?? 0);
        }),
      ).length;
    expect([header.init, ...events.map(({ state }) => state)].map(countMatching)).toEqual([1, 1, 1, 1, 1]);
  });

  const trace = (fields: object): string =>
    JSON.stringify({
      counterexample: {
        state: [
          [1, { x: 0 }],
          [2, { x: 1 }],
        ],
        action: [[[1, {}], { name: 'A', ...fields }, [2, {}]]],
      },
    });

  it('with a single state also yields that state as an event', async () => {
    const { events } = await read('{"state":[[1,{"x":1}]],"action":[]}');
    expect(events.map(({ action, state }) => [action, observedJson(state)])).toEqual([[undefined, { x: 1 }]]);
  });

  it('may lack some parameters and action names', async () => {
    const some = await read(trace({ parameters: ['a', 'b'], context: { b: 1, c: 2 } }));
    expect(observedJson(new Map(some.events[0]?.parameters?.values as never))).toEqual({ b: 1 });
    const none = await read(trace({ parameters: ['a'], context: {} }));
    expect(none.events[0]).toMatchObject({ action: 'A', parameters: undefined });
    const unnamed = await read(trace({ name: 'UnnamedAction', parameters: ['a'], context: { a: 1 } }));
    expect(unnamed.events[0]).toMatchObject({ action: undefined, parameters: undefined });
  });

  it.each([
    ['no state', '{"counterexample":{"state":[],"action":[]}}', /^log: The trace has no state/],
    [
      'null',
      fixtureText('BadA.json').replaceAll('"odd":true', '"odd":null'),
      /^log: state 2\.odd: null is not a TLA\+ value; /,
    ],
    [
      'an invalid parameter',
      trace({ parameters: ['a'], context: { a: null } }),
      /^log: step 1\.a: null is not a TLA\+ value/,
    ],
    [
      'a variable name that contains a newline',
      '{"state":[[1,{"x":1}]],"action":[],"vars":["y\\nz"]}',
      /^log: State 1 has no value for y\\u000az/,
    ],
    ['a truncated end', fixtureText('BadL.json').slice(0, 300), /^log(?::\d+)*: Invalid or truncated JSON\./],
  ])('with %s is rejected', async (_, text, message) => {
    expect(await rejectionOf(() => read(text))).toMatch(message);
  });
});
