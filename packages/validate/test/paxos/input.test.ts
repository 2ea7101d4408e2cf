import { describe, expect, it } from 'vitest';
import {
  acceptors,
  check,
  chosen,
  type Line,
  messageOf,
  ndjson,
  outcomeOf,
  parse,
  proposed,
  trace,
} from './traces.js';

const event = (action: string, params: string) => `{"action":"${action}","params":[${params}]}\n`;

describe('what a Paxos program logs', () => {
  it.each([
    ['9', '10'],
    ['-1', '0'],
    ['-1073741825', '-1073741824'],
    ['-1073741824', '-1073741823'],
    ['1073741823', '1073741824'],
    ['18446744073709551614', '18446744073709551615'],
    ['[1,"z"]', '[2,"a"]'],
    ['[1,"node-10"]', '[1,"node-9"]'],
    ['[1,"n",999]', '[1,"n1",0]'],
    ['[1,"\uffff"]', '[1,"\u{10000}"]'],
    ['[1,[2,9]]', '[1,[3,0]]'],
  ])('the ballot %s is below %s', async (low, high) => {
    const [first, second] = [low, high].map((ballot) => event('Promise', `"a",${ballot}`));
    expect(outcomeOf(await check(`${trace([])}${first}${second}`))).toBe('conforms');
    expect(messageOf(await check(`${trace([])}${second}${first}`))).toBe(
      `a promises ballot ${low}, but it has promised ballot ${high}`,
    );
  });

  it.each([
    ['null', 'null', '"null"'],
    ['1.5', '1.50', '"1.5"'],
    ['{"a":1,"b":[null]}', '{"b":[null],"a":1}', '{"a":1}'],
    ['{}', '{}', '[]'],
    ['1.5e23', '150000000000000000000000', '1.5e22'],
    ['{"#map":[[1,2],[3,4]]}', '{"#map":[[3,4],[1,2]]}', '{"#map":[[2,1],[3,4]]}'],
    ['{"#id":1}', '{"#id":1}', '{}'],
    ['{"#set":[1,2]}', '{"#set":[2,1]}', '[1,2]'],
    ['9007199254740993', '{"#bigint":"9007199254740993"}', '9007199254740992'],
  ])('the value %s equals %s, but not %s', async (value, same, other) => {
    const start = trace(parse('Promise a 1; Promise b 1')) + event('Propose', `"p",1,${value}`);
    expect(outcomeOf(await check(start + event('Accept', `"a",1,${same}`)))).toBe('conforms');
    expect(outcomeOf(await check(start + event('Accept', `"a",1,${other}`)))).toBe('WasProposed');
  });

  it('any names and slots, and more acceptors than majorities could be listed for', async () => {
    const Acceptor = [
      0,
      '10.0.0.1:80',
      '__proto__',
      ['eu', 1],
      ...Array.from({ length: 37 }, (_, i) => `n-${i}`),
    ];
    const run = (count: number): Line[] => [
      ...Acceptor.slice(0, count).map((node): Line => ['Promise', node, ['key', 2 ** 40], 1]),
      ['Propose', 'p', ['key', 2 ** 40], 1, 'x'],
    ];
    expect(outcomeOf(await check(trace(run(21), { Acceptor })))).toBe('conforms');
    expect(outcomeOf(await check(trace(run(20), { Acceptor })))).toBe('PromisedByQuorum');
  });

  it('mapped logs, one of which has no step', async () => {
    const params = { node: '$.node', ballot: '$.ballot' };
    const lines = [
      { when: { '$.event': 'Promise' }, action: 'Promise', params },
      { when: { '$.event': 'Propose' }, action: 'Propose', params: { ...params, value: '$.value' } },
      { ignore: true },
    ];
    const map = JSON.stringify({ map: 1, spec: 'ObservedPaxos', constants: { Acceptor: acceptors }, lines });
    const log = (node: string, name: string) =>
      ndjson([{ node, event: name, ballot: [1, 'p'], value: null }]);
    const files = {
      'map.json': map,
      'a.log': log('a', 'Promise'),
      'c.log': log('c', 'started'),
      'p.log': log('p', 'Propose'),
    };
    expect(outcomeOf(await check({ ...files, 'b.log': log('b', 'Promise') }))).toBe('conforms');
    expect(outcomeOf(await check({ ...files, 'b.log': '' }))).toBe('PromisedByQuorum');
  });
});

describe('an input that cannot be checked', () => {
  it.each<[object, RegExp]>([
    [{ Acceptor: undefined }, /list each acceptor once/],
    [{ Acceptor: ['a', 'b', 'b'] }, /list each acceptor once/],
    [{ Acceptor: ['a', 'c'] }, /b logs Promise, but is not listed/],
    [{ Quorums: 2 }, /can set only/],
    [{ Quorum: 1 }, /must intersect/],
    [{ Quorum: [['a'], ['b', 'c']] }, /must intersect/],
    [{ Quorum1: 2, Quorum2: [['a']] }, /must intersect/],
    [{ Quorum: [['a', 'd']] }, /d is not listed/],
    [{ Quorum: ['a', 'b'] }, /array of arrays/],
    [{ Quorum2: 2 }, /both Quorum1 and Quorum2/],
    [{ FirstBallot: [0, 'p'] }, /cannot be compared/],
    [{ Waived: ['Agreement'] }, /cannot be waived/],
    [{ Waived: ['ChosenByQuorum'] }, /cannot be waived/],
  ])('has the constants %j', async (constants, reason) => {
    const report = await check(trace(parse(chosen), constants));
    expect(report).toMatchObject({ verdict: 'could not tell', reason: expect.stringMatching(reason) });
  });

  it.each<[object, RegExp]>([
    [{ action: 'Prepare', params: ['p', 1] }, /has no action Prepare/],
    [{ action: 'constructor' }, /has no action/],
    [{ action: 'Decide', params: { node: 'p' } }, /exactly the parameters/],
    [{ action: 'Decide', params: { node: 'p', slto: 1, value: 'x' } }, /exactly the parameters/],
    [{ action: 'Promise', params: ['a', 7, 1] }, /only some lines have a slot/],
    [{ action: 'PromiseAll', params: ['a', 7, 1] }, /only some lines have a group/],
    [{ action: 'PromiseAll', params: ['a', 7, 1, 2] }, /exactly the parameters/],
    [{ action: 'Configure', params: ['a', ['a', 'b']] }, /every slot must be an integer/],
    [{ action: 'Configure', params: ['a', ['a', 'a']] }, /lists each acceptor once/],
    [{ action: 'Configure', params: ['a', []] }, /lists each acceptor once/],
    [{ action: 'Promise', params: ['a', '10'] }, /ballot must be/],
    [{ action: 'Promise', params: ['a', 1.5] }, /ballot must be/],
    [{ action: 'Promise', params: ['a', { round: 1 }] }, /ballot must be/],
    [{ action: 'Promise', params: ['a', 1], state: { floor: 1 } }, /no "state"/],
  ])('has the event %j', async (line, reason) => {
    const report = await check(trace(parse(proposed)) + ndjson([line]));
    expect(report).toMatchObject({ verdict: 'could not tell', reason: expect.stringMatching(reason) });
  });

  it.each([
    ['hidden steps', trace(parse(chosen), {}, { hidden: ['Accept'] })],
    ['a number that overflows', trace([]) + event('Request', '"k",1e400')],
    ['no events', trace([])],
    ['a gap before a rejected line', trace(parse('Decide p x'), {}, { meta: { midRun: true } })],
  ])('has %s', async (_, text) => {
    expect((await check(text)).verdict).toBe('could not tell');
  });
});
