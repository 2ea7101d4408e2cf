import { describe, expect, it } from 'vitest';
import { loadSpec } from '../../test/support.js';
import type { Definition, Module } from '../index.js';
import { linesOf } from './syntax.js';

async function definition(name: string): Promise<{ module: Module; parsed: Definition }> {
  const module = (await loadSpec('Paxos')).get('Paxos') as Module;
  const parsed = module.units.find((unit) => unit.type === 'definition' && unit.name === name);
  return { module, parsed: parsed as Definition };
}

describe('a definition in the Paxos module', () => {
  it('has its source lines', async () => {
    const { module, parsed } = await definition('Phase1b');
    expect(parsed.span).toMatchObject({ line: 80, column: 1, endLine: 87 });
    const lines = linesOf(module, parsed.span);
    expect(lines.map(({ line }) => line)).toEqual([80, 81, 82, 83, 84, 85, 86, 87]);
    expect(lines[3]).toEqual({
      line: 83,
      text: '         /\\ m.bal > maxBal[a]',
      code: '         /\\ m.bal > maxBal[a]',
    });
  });

  it('has lines with and without comments', async () => {
    const { module } = await definition('Send');
    const variables = module.units.find((unit) => unit.type === 'variables');
    const lines = linesOf(module, (variables as NonNullable<typeof variables>).span);
    expect(lines.map(({ code }) => code.trim())).toEqual([
      'VARIABLES maxBal,',
      'maxVBal,',
      'maxVal,',
      'msgs',
    ]);
    expect(lines[0]?.text).toContain('\\* maxBal[a]');
  });
});
