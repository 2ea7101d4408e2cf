import { existsSync, readFileSync } from 'node:fs';
import { transcriptions } from '@synod/models/internal';
import { describe, expect, it } from 'vitest';
import { catalogue } from './catalogue.js';
import { packageDir } from './compiled-source.js';

const mutants = await catalogue();

/** Exports that only assemble other definitions, and so have nothing to mutate. */
const helpers = new Set(['LogByOne', 'ofVoting', 'shapes']);

describe('the mutant catalogue', () => {
  it('has hundreds of mutants with unique ids', () => {
    expect(mutants.length).toBeGreaterThan(500);
    expect(new Set(mutants.map(({ id }) => id)).size).toBe(mutants.length);
  });

  // In a package with several modules, each module has its own entry point.
  const modules = transcriptions.map(({ specification: { name }, url }) => {
    const entryPoint = new URL(`${name}/index.js`, url);
    return [name, existsSync(entryPoint) ? entryPoint.href : url] as const;
  });

  it.each(modules)('mutates every definition that %s exports', async (module, url) => {
    const exported = (await import(url)) as object;
    // Skip the specification object, which only assembles the definitions.
    const names = Object.keys(exported).filter((name) => name !== module && !helpers.has(name));
    expect(names.length).toBeGreaterThan(2);
    const mutated = new Set(mutants.map(({ definition }) => definition));
    expect(names.filter((name) => !mutated.has(`${module}!${name}`))).toEqual([]);
  });

  it("records a mutant's location, conjunct and change", () => {
    const mutant = mutants.find(({ id }) => id === 'Paxos!Phase2b:m.bal>=→>');
    expect(mutant).toMatchObject({
      definition: 'Paxos!Phase2b',
      damage: 'a comparison changed',
      source: { file: 'packages/paxos/src/Phase2b.ts' },
      conjunct: '/\\ m.bal >= maxBal[a]',
      original: 'm.bal >= at(s.maxBal, a)',
      mutated: 'm.bal > at(s.maxBal, a)',
    });
    const lines = readFileSync(`${packageDir('paxos')}/src/Phase2b.ts`, 'utf8').split('\n');
    expect(lines[(mutant?.source.line ?? 0) - 1]).toContain('if (!(m.bal >= at(s.maxBal, a))) continue;');
  });

  it.each([
    ['Paxos!Phase2a:m.mbal>=→<=#2', 'the lowest vote is selected instead of the highest'],
    ['Paxos!Phase2a:k.Quorum→one acceptor', 'a quorum replaced by one acceptor'],
    ['Paxos!Phase2b:except(s.maxVal,a,m.val)→s.maxVal', 'maxVBal is updated but maxVal is not'],
    ['Paxos!Send:including(s.msgs,m)→what is new', 'a sent message replaces all earlier ones'],
    ['Voting!ShowsSafeAt:c+1→c', 'a bound is too low by one'],
    ['Voting!SafeAt:b-1→b', 'a bound is too high by one'],
    ['Voting!C:chosen:chosen(k,s)→s.chosen', 'the refinement mapping is wrong'],
  ])('has %s: %s', (id) => {
    expect(mutants.filter((mutant) => mutant.id === id)).toHaveLength(1);
  });
});
