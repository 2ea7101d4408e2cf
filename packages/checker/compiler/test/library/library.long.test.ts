import { readFileSync } from 'node:fs';
import { key, parseValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { evaluator, loadModules } from '../../src/index.js';

/** Calls and TLC's results with the community modules: under each module name, lines of the form `call  =  value`. */
const answers = readFileSync(new URL('answers.txt', import.meta.url), 'utf8');

const modules = answers.split(/\n(?=\w)/).map((part): readonly [string, readonly string[][]] => {
  const [module = '', ...lines] = part.trimEnd().split('\n');
  return [module, lines.map((line) => line.trim().split('  =  '))];
});

describe('the library modules give the same results as TLC', () => {
  it.each(modules)('%s', async (module, calls) => {
    const text = [
      '---- MODULE T ----',
      `EXTENDS Integers, Sequences, TLC, ${module}`,
      ...calls.map(([call], index) => `Call${index} == ${call}`),
      '====',
    ].join('\n');
    const loaded = await loadModules('T', (name) => Promise.resolve(name === 'T' ? text : undefined));
    const spec = evaluator(loaded, 'T', {});
    const found = calls.map(([call], index) => `${call}  =  ${key(spec.evaluate(`Call${index}`, {}))}`);
    expect(found).toEqual(calls.map(([call, value = '']) => `${call}  =  ${key(parseValue(value))}`));
  });
});
