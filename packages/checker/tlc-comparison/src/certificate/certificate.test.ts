import { explore, instantiate, type StateGraph } from '@synod/spec';
import { stateValues } from '@synod/state-space/internal';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type CounterOverrides, constants, counter } from '../../../state-space/test/counter.js';
import { certificateDifference, DigestSum, sha256 } from './certificate.js';
import { certifyGraph } from './from-compiled.js';
import { type CertifiedSource, certifyExport } from './from-tlc-export.js';

const graphOf = (change: CounterOverrides = {}): StateGraph =>
  explore(instantiate(counter(change), constants)).graph;

describe('DigestSum', () => {
  it('is order-independent and propagates carries between bytes', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string(), { minLength: 1 }), (texts) => {
        const sum = (list: readonly string[]): DigestSum => {
          const result = new DigestSum();
          for (const text of list) result.add(sha256(text));
          return result;
        };
        const big = texts.reduce(
          (total, text) => total + BigInt(`0x${Buffer.from(sha256(text)).toString('hex')}`),
          0n,
        );
        expect(sum(texts).toString()).toBe((big % 2n ** 256n).toString(16).padStart(64, '0'));
        expect(sum(texts.toReversed()).toString()).toBe(sum(texts).toString());
      }),
    );
  });
});

describe('a certificate', () => {
  it('does not depend on how the states are numbered', () => {
    const [graph, renumbered] = [graphOf({ start: [0, 1] }), graphOf({ start: [1, 0] })];
    expect(stateValues(renumbered, 0)).not.toEqual(stateValues(graph, 0));
    expect(certificateDifference(certifyGraph(graph), certifyGraph(renumbered))).toBeUndefined();
  });

  it.each<[string, CounterOverrides, RegExp]>([
    ['an extra initial state', { start: [0, 1] }, /2 initial states, but the certificate has 1/],
    ['a different initial state', { start: [1] }, /initial states that differ/],
    [
      'an extra state',
      { add: (n, by, max) => (n < max ? [n + by] : []) },
      /6 states, but the certificate has 5/,
    ],
    [
      'a missing step',
      { add: (n, by, max) => (n === 1 && by === 2 ? [] : n + by <= max ? [n + by] : []) },
      /6 transitions/,
    ],
    [
      'a redirected step',
      { add: (n, by, max) => (n === 1 && by === 2 ? [2] : n + by <= max ? [n + by] : []) },
      /transitions that differ from the certificate's \(7/,
    ],
  ])('detects %s', (_, change, message) => {
    expect(certificateDifference(certifyGraph(graphOf()), certifyGraph(graphOf(change)))).toMatch(message);
  });

  it('is the same for a TLC export and for the graph, counting a duplicated transition once', async () => {
    const line = (from: number, to: number, by: number) =>
      `${from} -> ${to} [label="Add_${by}",color="black",fontcolor="black"];\n`;
    const nodes = [0, 1, 2, 3, 4].map(
      (n) => `${n} [label="n = ${n}"${n === 0 ? ',style = filled]' : '];'}\n`,
    );
    const steps = [line(0, 1, 1), line(0, 2, 2), line(1, 2, 1), line(1, 3, 2), line(2, 3, 1), line(2, 4, 2)];
    const all = [...steps, line(3, 4, 1), line(1, 3, 2)];
    const dot = `strict digraph DiskGraph {\nnodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n${nodes.join('')}${all.join('')}{rank = same; 0;}\n}\n}\n`;
    let opened = 0;
    const source: CertifiedSource = {
      variables: ['n'],
      labels: new Map([1, 2].map((by) => [`Add_${by}`, { action: 'Add', parameters: [by] }])),
      counts: { distinct: 5, generated: 9 },
      steps: {
        open: () => {
          opened++;
          return [dot];
        },
        file: 'steps.dot',
      },
    };
    expect(await certifyExport(source)).toEqual(certifyGraph(graphOf()));
    expect(opened).toBe(1);
    // The duplicate comes four lines later, after its source state has been closed.
    expect(await certifyExport(source, { window: 1 })).toEqual(certifyGraph(graphOf()));
    expect(opened).toBe(3);
  });
});
