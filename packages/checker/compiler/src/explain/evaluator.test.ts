import { set } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { loadSpec, moduleOf, paxosOneConstants } from '../../test/support.js';
import { evaluator, loadModules } from '../index.js';

describe('a query', () => {
  it("must match the module's operators and variables", async () => {
    const spec = await moduleOf('D(a) == a = x');
    expect(() => spec.evaluate('Nothing', { x: 1, y: 1 })).toThrow('`Nothing` is not defined');
    expect(() => spec.evaluate('D', { x: 1, y: 1 })).toThrow('D expects 1 argument, got 0');
    expect(() => spec.evaluate('D', { x: 1 }, [1])).toThrow('the state has no value for y');
    expect(() => spec.evaluate('D', { x: 1, y: 1, z: 1 }, [1])).toThrow('z is not a variable of this module');
  });
});

describe('ASSUME', () => {
  it('is checked for the given constants', async () => {
    const modules = await loadSpec('MCPaxosOne');
    const good = evaluator(modules, 'MCPaxosOne', paxosOneConstants).assumptions();
    expect(good.map(({ name, holds }) => [name, holds])).toEqual([
      ['QuorumAssumption', true],
      ['BallotAssumption', true],
      ['NoneAssumption', true],
    ]);
    const bad = evaluator(modules, 'MCPaxosOne', {
      ...paxosOneConstants,
      Quorum: set([set([])]),
    }).assumptions();
    expect(bad.filter(({ holds }) => !holds)).toEqual([
      expect.objectContaining({
        name: 'QuorumAssumption',
        place: { file: 'specs/Paxos.tla', line: 24, column: 8 },
      }),
    ]);
  });

  it('requires a value for every constant, and rejects unknown constants', async () => {
    const modules = await loadSpec('Consensus');
    expect(() => evaluator(modules, 'Consensus', {})).toThrow('the constant Value has no value');
    expect(() => evaluator(modules, 'Consensus', paxosOneConstants)).toThrow(
      'Acceptor is not an assignable constant of module Consensus',
    );
  });
});

describe('POSTCONDITION', () => {
  it('reads the statistics of the run, and keeps its registers between evaluations', async () => {
    const text = `---- MODULE T ----
EXTENDS Integers, TLC
VARIABLE x
Few == /\\ PrintT(TLCGet("distinct"))
       /\\ TLCSet(1, TLCGet("stats").diameter)
       /\\ TLCGet("distinct") < 5
Deep == TLCGet(1) > 9
Queued == TLCGet("nothing") = 0
====`;
    const modules = await loadModules('T', () => Promise.resolve(text));
    const printed: string[] = [];
    const run = {
      distinct: 7,
      generated: 9,
      depth: 3,
      seconds: 1.5,
      print: (line: string) => void printed.push(line),
    };
    const ended = evaluator(modules, 'T', {}, {}, run);
    const { conjuncts } = ended.explainValue('Few', undefined);
    expect(conjuncts.map((conjunct) => conjunct.text)).toEqual(['TLCGet("distinct") < 5']);
    expect(ended.evaluate('Deep', undefined)).toBe(false);
    expect(printed).toEqual(['7']);
    expect(() => ended.evaluate('Queued', undefined)).toThrow(
      '`TLCGet("nothing")` in this context is not supported',
    );
    expect(() => evaluator(modules, 'T', {}).evaluate('Few', undefined)).toThrow('not supported');
  });
});
