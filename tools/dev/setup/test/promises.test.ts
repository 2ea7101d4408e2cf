import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { clusterOf } from '@synod/roles';
import { memoryNetwork, openLedger, startNode } from '@synod/runtime';
import { describe, expect, it } from 'vitest';
import { broken, commandsOf, exportsOf, promises, writtenFolder } from '../promises.js';

const root = resolve(import.meta.dirname, '../../../..');

describe('what earlier versions had is there', () => {
  it('every exported name, by entry point', async () => {
    const now = exportsOf(root);
    expect(broken('exports', now)).toEqual([]);
    // A report may be older than the code: what is a value is imported.
    const entries = new Set(Object.values(promises()).flatMap(({ exports = {} }) => Object.keys(exports)));
    for (const entry of entries) {
      const module = (await import(entry)) as object;
      const values = now[entry]?.filter((name) => !name.startsWith('type ')) ?? [];
      expect([entry, values.filter((name) => !(name in module))]).toEqual([entry, []]);
    }
  });

  it('every command with its options', async () => {
    expect(broken('commands', await commandsOf(root))).toEqual([]);
  });

  it('a name that is gone is told, with the commit that promised it', () => {
    const { '@synod/paxos': paxos = [], ...others } = exportsOf(root);
    const less = { ...others, '@synod/paxos': paxos.filter((name) => name !== 'Next') };
    expect(broken('exports', less)).toEqual(['@synod/paxos: Next is gone, promised since 661145b']);
  });
});

describe('the folder that a node of 661145b wrote', () => {
  it('opens whole, and a node goes on from it: it knows what was chosen', async () => {
    const folder = writtenFolder();
    try {
      const cluster = clusterOf(['a1'], { name: 'promises' });
      const ledger = await openLedger(folder, { cluster: cluster.name, node: 'a1' });
      expect(ledger.entries).toHaveLength(6);
      const transport = memoryNetwork(['a1']).transport('a1');
      const node = await startNode({ id: 'a1', cluster, ledger, transport });
      const proposed = (instance: string) => node.ask({ type: 'propose', instance, value: 'another' });
      expect(await proposed('law')).toEqual({ type: 'chosen', val: 'K' });
      expect(await proposed('law.2')).toEqual({ type: 'chosen', val: 'ü, "quoted" 𝕂' });
      await node.stop();
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
