import { behaviourTo, itfText, matches, type Pattern, readPrintedTraces } from '@synod/state-space/internal';
import { modelValue, set } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { readFixture } from '../../../state-space/test/graph-files.js';
import { observedJson, rejectionOf } from '../../test/traces.js';
import type { Trace } from '../trace.js';
import { readExecution } from './any-format.js';

const read = (text: string): Promise<Trace> => readExecution({ chunks: [text], file: 'log' });

describe('a trace in the Informal Trace Format', () => {
  const itf = (fields: object): string =>
    JSON.stringify({ '#meta': { format: 'ITF' }, vars: ['x', 'y'], states: [{ x: 0, y: [] }], ...fields });
  const states = [
    { '#meta': { index: 0 }, x: { '#bigint': '0' }, y: { '#map': [[1, { '#set': ['a'] }]] } },
    { '#meta': { index: 1 }, x: 1, y: { '#tup': [{ '#set': ['a'] }] } },
    { x: 2, y: { a: { tag: 'Some', value: 1 } } },
  ];

  it('starts in its first state, and has an event for each later one', async () => {
    const { header, events, warnings } = await read(itf({ states }));
    expect(header).toMatchObject({
      format: 'itf',
      spec: undefined,
      hidden: [],
      order: 'total',
      model: undefined,
    });
    expect(observedJson(header.init)).toEqual({
      x: { '#bigint': '0' },
      y: { '#map': [[1, { '#set': ['a'] }]] },
    });
    expect(events.map(({ state }) => observedJson(state))).toEqual(
      states.slice(1).map(({ x, y }) => ({ x, y })),
    );
    for (const { action, parameters, derived, process, seq } of events) {
      expect([action, parameters, derived.size, process, seq]).toEqual([
        undefined,
        undefined,
        0,
        undefined,
        undefined,
      ]);
    }
    expect(warnings).toEqual([]);
    // Values are complete, so two encodings of one value have the same key.
    const [asMap, asTuple] = [header.init.get('y'), events[0]?.state.get('y')];
    expect(asMap?.type === 'whole' && asTuple?.type === 'whole' && asMap.key === asTuple.key).toBe(true);
    expect(events[1]?.state.get('y')?.type).toBe('whole');
  });

  it('records the line of each state', async () => {
    const { header, events } = await read(JSON.stringify(JSON.parse(itf({ states })), undefined, 2));
    const [first, ...rest] = JSON.stringify(JSON.parse(itf({ states })), undefined, 2)
      .split('\n')
      .flatMap((line, index) => (/^ {4}\{/.test(line) ? [index + 1] : []));
    expect([header.place.line, ...events.map(({ place }) => place.line)]).toEqual([first, ...rest]);
  });

  it('may not repeat a key with different values', async () => {
    const text = '{"states":[{}],"vars":["x"],"states":[{"x":1}]}';
    await expect(async () => read(text)).rejects.toThrow('states: the key is repeated');
  });

  it('may be a lasso', async () => {
    const { events } = await read(itf({ states, loop: 1 }));
    expect(events.map(({ state }) => state.get('x')?.json)).toEqual([1, 2, 1]);
    expect((await read(itf({ states, loop: 0 }))).events.at(-1)?.state.get('x')?.json).toEqual({
      '#bigint': '0',
    });
    expect((await read(itf({ loop: 0 }))).events).toHaveLength(1);
  });

  it('with a single state also yields that state as an event, so that it is validated', async () => {
    const { header, events } = await read(itf({}));
    expect([observedJson(header.init), ...events.map(({ state }) => observedJson(state))]).toEqual([
      { x: 0, y: [] },
      { x: 0, y: [] },
    ]);
  });

  it.each([
    [{ module: 'Paxos' }, 'Paxos'],
    [{ source: 'specs/Paxos.tla' }, 'Paxos'],
    [{ source: 'C:\\specs\\Paxos.tla' }, 'Paxos'],
    [{ source: 'MCPaxos.tla' }, undefined],
    [{ source: 'paxos.qnt' }, undefined],
    [{ source: 7, module: '' }, undefined],
    ['Paxos', undefined],
    [null, undefined],
  ])('takes its module name, if any, from the metadata %j', async (meta, spec) => {
    expect((await read(itf({ '#meta': meta }))).header.spec).toBe(spec);
  });

  it('has its "params" read as constants', async () => {
    const { header, events } = await read(
      itf({
        params: ['N', 'M'],
        states: [
          { x: 0, y: 0, N: 3 },
          { x: 0, y: 0 },
        ],
      }),
    );
    expect(header.constants).toEqual(new Map([['N', 3]]));
    expect([...header.init.keys(), ...(events[0]?.state.keys() ?? [])]).toEqual(['x', 'y', 'x', 'y']);
  });

  it('omits the variables that Apalache adds for a temporal property', async () => {
    const added = {
      __InLoop: true,
      __saved_x: 1,
      __temporal_t_1: true,
      __saved___temporal_t_1: true,
      __Live_init: false,
    };
    const vars = [...Object.keys(added), 'x'];
    const { events, warnings } = await read(itf({ vars, states: [{ x: 0, ...added }] }));
    expect(events.map(({ state }) => observedJson(state))).toEqual([{ x: 0 }]);
    expect(warnings).toEqual([
      'log: __InLoop, __saved_x, __temporal_t_1, __saved___temporal_t_1, __Live_init: not compared, because Apalache adds them to its traces.',
    ]);
    // A variable of the specification may also start with __. It is recognized by Apalache's __saved_ copy of it.
    const own = await read(
      itf({ vars: [...vars, '__x', '__saved___x'], states: [{ x: 0, ...added, __x: 2, __saved___x: 2 }] }),
    );
    expect(own.events.map(({ state }) => observedJson(state))).toEqual([{ x: 0, __x: 2 }]);
    // Without a loop, Apalache adds nothing.
    const { __InLoop: _, ...rest } = added;
    const plain = await read(itf({ vars: vars.slice(1), states: [{ x: 0, ...rest }] }));
    expect([...(plain.events[0]?.state.keys() ?? [])]).toEqual(vars.slice(1));
    expect(await rejectionOf(() => read(itf({ vars, states: [added] })))).toContain('is missing x');
    expect(await rejectionOf(() => read(itf({ vars, states: [{ x: 0, z: 1, ...added }] })))).toContain(
      'has z',
    );
  });

  it('omits the variables that Quint adds', async () => {
    const added = { 'mbt::actionTaken': 'init', 'mbt::nondetPicks': { tag: 'None', value: [] } };
    const { events, warnings } = await read(
      itf({ vars: ['x', 'mbt::actionTaken', 'x', 'mbt::actionTaken'], states: [{ x: 0, ...added }] }),
    );
    expect([...(events[0]?.state.keys() ?? [])]).toEqual(['x']);
    expect(warnings).toEqual(['log: mbt::actionTaken: not compared, because Quint adds them to its traces.']);
  });

  it("matches names with or without Apalache's type suffixes", async () => {
    const { header, events } = await read(
      itf({
        vars: ['x'],
        states: [{ x: { '#set': ['m1_OF_PERSON', 'None_OF_PERSON'] } }, { x: 'm1_OF_PERSON' }],
      }),
    );
    const [init, later] = [header.init.get('x'), events[0]?.state.get('x')] as [Pattern, Pattern];
    const [m1, m2] = [modelValue('m1'), modelValue('m2')];
    expect(matches(init, set([m1, 'None_OF_PERSON']))).toBe(true);
    expect(matches(init, set([m2, 'None_OF_PERSON']))).toBe(false);
    expect([m1, 'm1', 'm1_OF_PERSON', m2, 'PERSON'].map((value) => matches(later, value))).toEqual([
      true,
      true,
      true,
      false,
      false,
    ]);
  });

  it.each([
    ['no states', { states: [] }, 'log: states must not be empty, but is an array.'],
    ['invalid states', { states: 'x' }, 'log: states must be an array of states, but is "x".'],
    ['an invalid state', { states: [1] }, 'log: states[0] must be an object, but is 1.'],
    ['no variables', { vars: [] }, 'log: vars must not be empty, but is an array.'],
    ['invalid variables', { vars: 'x' }, 'log: vars must be an array of names, but is "x".'],
    ['an invalid variable', { vars: ['x', 1] }, 'log: vars[1] must be a string, but is 1.'],
    [
      'a missing variable',
      { states: [{ x: 0, y: 0 }, { x: 0 }] },
      'log:1: states[1] is missing y, which is listed in "vars".',
    ],
    ['an extra variable', { vars: ['x'] }, 'log:1: states[0] has y, which is not listed in "vars".'],
    ['a loop index out of range', { loop: 1 }, 'log: loop must be a state index below 1, but is 1.'],
    ['an invalid loop', { loop: -1 }, 'log: loop must be the index of a state, but is -1.'],
    ['invalid parameters', { params: 'N' }, 'log: params must be an array of names, but is "N".'],
    [
      'a parameter without a value',
      { params: ['N'], states: [{ x: 0, y: 0, N: null }] },
      'log:1: states[0].N: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    [
      'an invalid value',
      { states: [{ x: 0, y: { a: 0.5 } }] },
      'log:1: states[0].y.a: 0.5 is not an integer: use a smaller unit, or a string.',
    ],
    [
      'a partial value',
      { states: [{ x: 0, y: { '#contains': [] } }] },
      'log:1: states[0].y: Unexpected tag #contains.',
    ],
    [
      'a value that Apalache could not write',
      { states: [{ x: 0, y: { '#unserializable': 'Int' } }] },
      'log:1: states[0].y: #unserializable marks a value that a model checker could not serialize; omit it.',
    ],
  ])('with %s is rejected', async (_, fields, message) => {
    expect(await rejectionOf(() => read(itf(fields)))).toBe(message);
  });

  it('that is truncated or malformed is rejected', async () => {
    const text = JSON.stringify(JSON.parse(itf({ states })), undefined, 2);
    expect(await rejectionOf(() => read(text.slice(0, -10)))).toMatch(
      /^log(?::\d+)?: this is not JSON, or it is truncated\.$/,
    );
    expect(await rejectionOf(() => read(text.replace('"x": 1', '"x": 1 1')))).toMatch(
      /^log:\d+: this is not JSON/,
    );
  });

  it('that is nested too deeply is rejected', async () => {
    const deep = `${'['.repeat(100_000)}${']'.repeat(100_000)}`;
    const text = `{"vars":["x"],"states":[{"x":${deep}}]}`;
    expect(await rejectionOf(() => read(text))).toMatch(
      /^log:1: states\[0\]\.x.*nested more than 500 levels deep/,
    );
  });
});

describe('ITF written by synod graph', () => {
  it('reads back as the same behaviour', async () => {
    const { graph } = await readFixture('Lab-tlchead.dot');
    for (let state = 0; state < graph.size; state++) {
      const behaviour = behaviourTo(graph, state);
      if (behaviour === undefined) throw new Error('not reachable');
      const { header, events } = await read(itfText(graph, behaviour));
      const observed = [header.init, ...events.map((event) => event.state)];
      const states = behaviour.states.length === 1 ? [state, state] : behaviour.states;
      expect(observed).toHaveLength(states.length);
      states.forEach((number, i) => {
        const values = graph.values(number);
        graph.variables.forEach((name, v) => {
          const pattern = observed[i]?.get(name);
          expect(pattern !== undefined && matches(pattern, values[v] ?? 0)).toBe(true);
        });
      });
    }
  });

  it('keeps the lasso of an error trace', async () => {
    const position = 'line 8, col 11 to line 8, col 62 of module Con';
    const { graph, behaviours } = readPrintedTraces(
      [
        '1: <Initial predicate>\n/\\ x = 0\n/\\ o = {}',
        `2: <Add(p1) ${position}>\n/\\ x = 0\n/\\ o = {p1}`,
        `3: <Inc ${position}>\n/\\ x = 1\n/\\ o = {p1}`,
        `2: Back to state: <Reset ${position}>`,
      ],
      {},
    );
    const [behaviour] = behaviours;
    if (behaviour?.loop === undefined) throw new Error('no lasso');
    const { events } = await read(itfText(graph, behaviour));
    expect(events.map(({ state }) => observedJson(state))).toEqual([
      { o: { '#set': ['p1'] }, x: 0 },
      { o: { '#set': ['p1'] }, x: 1 },
      { o: { '#set': ['p1'] }, x: 0 },
    ]);
  });
});
