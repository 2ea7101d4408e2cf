import { describe, expect, it } from 'vitest';
import type { Api, Shape } from '../compatibility/api.js';
import { thisClone } from '../compatibility/clone.js';
import { breakingChanges, possibleBreaks } from '../compatibility/compare-api.js';
import { readApi } from '../compatibility/read-api.js';
import { recorded } from '../compatibility/releases.js';

const current = readApi(thisClone);
const baselines = recorded<Api>('api.json');

it.each(baselines)('the API of %s keeps its exports and the members of their types', (_, api) => {
  expect(breakingChanges(api, current)).toEqual([]);
});

/** Additions to what users implement, each with the reason why existing implementations still compile and run. */
const acceptedAdditions: Readonly<Record<string, string>> = {};

it.each(baselines)(
  'the interfaces that users of %s implement gain only accepted members and parameters',
  (_, api) => {
    expect(possibleBreaks(api, current).filter((path) => !Object.hasOwn(acceptedAdditions, path))).toEqual(
      [],
    );
  },
);

it('finds the addition that broke state machines written for 1.0.0', () => {
  const before: Api = JSON.parse(JSON.stringify(current), (key, value) =>
    key === 'migrate?' ? undefined : value,
  );
  expect(possibleBreaks(before, current)).toContain('StateMachine.migrate');
});

const method = (...parameters: Shape[]): Shape => ({ calls: [{ parameters, required: 0, returns: [] }] });

describe('breakingChanges', () => {
  /** An API with the function `run(input): output`. */
  const api = (input: Shape, output: Shape, types: Api['types'] = {}): Api => ({
    exports: { lib: { run: { calls: [{ parameters: [input], required: 1, returns: output }] } } },
    types,
  });
  const object = (members: Record<string, Shape>): Shape => ({ members });
  const options = object({ 'limit?': 'number', mode: ["'fast'", "'safe'"] });
  const [done, failed] = [object({ type: "'done'", count: 'number' }), object({ type: "'failed'" })];
  const before = api('#Options', [done, failed], { Options: options });

  it('allows renamed helper types, reordered unions and additions', () => {
    const wider = object({ 'limit?': 'number', mode: 'string', 'seed?': 'number' });
    const detailed = object({ type: "'failed'", count: 'number' });
    expect(breakingChanges(before, api('#Settings', [detailed, done], { Settings: wider }))).toEqual([]);
  });

  it.each([
    ['(argument 1).limit was removed', object({ 'max?': 'number', mode: 'string' })],
    ['(argument 1).limit is now a required input', object({ limit: 'number', mode: 'string' })],
    ['(argument 1).limit no longer includes number', object({ 'limit?': 'string', mode: 'string' })],
    ["(argument 1).mode no longer includes 'safe'", object({ 'limit?': 'number', mode: "'fast'" })],
    [
      '(argument 1).seed is a new required input',
      object({ 'limit?': 'number', mode: 'string', seed: 'number' }),
    ],
  ])('reports that run%s', (problem, input) => {
    expect(breakingChanges(before, api(input, [done, failed]))).toEqual([`lib: run${problem}`]);
  });

  it.each([
    ['().count was removed', [object({ type: "'done'" }), object({ type: "'failed'", count: 'number' })]],
    ['().count may now be absent', [object({ type: "'done'", 'count?': 'number' }), failed]],
    ["().type no longer includes 'failed'", [done, object({ type: "'error'" })]],
  ])('reports that run%s', (problem, output) => {
    expect(breakingChanges(before, api(options, output))).toEqual([`lib: run${problem}`]);
  });

  it.each([
    [['.name'], { step: method() }, { 'name?': 'string' }],
    [['.step(argument 1)'], { step: method() }, { step: method('number') }],
    [['.onEnd'], { 'onStart?': method() }, { 'onEnd?': method() }],
    [[], { 'limit?': 'number', 'log?': method() }, { 'seed?': 'number' }],
  ])('finds the possible breaks %j in an input, and none in an output', (paths, members, added) => {
    const [old, extended] = [object(members), object({ ...members, ...added })];
    expect(possibleBreaks(api(old, []), api(extended, []))).toEqual(
      paths.map((path) => `lib: run(argument 1)${path}`),
    );
    expect(possibleBreaks(api([], old), api([], extended))).toEqual([]);
  });

  it('tells apart the functions of a union by their number of overloads', () => {
    const call = { parameters: [], required: 0, returns: 'number' };
    const overloaded = api(options, [{ calls: [call] }, { calls: [call, call] }]);
    expect(breakingChanges(overloaded, overloaded)).toEqual([]);
  });

  it('reports a removed export, and rejects an empty baseline', () => {
    const empty: Api = { exports: {}, types: {} };
    expect(breakingChanges(before, empty)).toEqual(['lib: run is no longer exported']);
    expect(() => breakingChanges(empty, before)).toThrow('no exports');
  });
});
