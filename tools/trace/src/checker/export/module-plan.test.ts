import { loadModules, stepFormulas } from '@synod/compiler';
import { modelValue, parseConfig, set, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { instancesOf } from './module-plan.js';

const [a1, a2] = [modelValue('a1'), modelValue('a2')];
const constants = { Node: set([a1, a2]) };

/** Returns the action instances of a module `M` with variables x and y and a two-element constant Node. */
async function instances(body: string, constantValues: { readonly [name: string]: TlaValue } = constants) {
  const text = `---- MODULE M ----\nEXTENDS Integers, FiniteSets\nCONSTANT Node\nVARIABLES x, y\n${body}\n====\n`;
  const modules = await loadModules('M', (name) => Promise.resolve(name === 'M' ? text : undefined));
  const formulas = stepFormulas(modules, 'M');
  const config = { ...parseConfig(''), constants: constantValues };
  const result = await instancesOf({
    root: 'M',
    modules,
    formulas,
    constants: constantValues,
    text: undefined,
    config,
  });
  const labels = result.instances.map(({ action, parameters }) => `${action}(${parameters.join(', ')})`);
  return { ...result, labels };
}

const init = 'Init == x = 0 /\\ y = {}';

describe('instancesOf', () => {
  it('instantiates each action with each argument tuple', async () => {
    const {
      labels,
      instances: all,
      stateDependent,
    } = await instances(`${init}
Set(n, b) == x' = b /\\ y' = {n}
Reset == x' = 0 /\\ UNCHANGED y
Next == Reset \\/ \\E n \\in Node, b \\in 0..1 : Set(n, b)`);
    expect(labels).toEqual(['Set(a1, 0)', 'Set(a1, 1)', 'Set(a2, 0)', 'Set(a2, 1)', 'Reset()'].toSorted());
    expect(stateDependent).toEqual([]);
    expect(all.find(({ parameters }) => parameters.join() === 'a2,1')?.formula).toBe(
      '(\\E n \\in Node, b \\in (0 .. 1) : ((n = a2 /\\ b = 1) /\\ Set(n, b)))',
    );
  });

  it('preserves guards, and quantifier bounds that depend on an outer parameter', async () => {
    const { labels, instances: all } = await instances(`${init}
Go(b, c) == x' = b + c /\\ UNCHANGED y
Next == x < 5 /\\ \\E b \\in 1..2 : \\E c \\in b..2 : Go(b, c)`);
    expect(labels).toEqual(['Go(1, 1)', 'Go(1, 2)', 'Go(2, 2)']);
    expect(all[0]?.formula).toContain('(x < 5)');
  });

  it('descends into composite actions, such as PlusCal processes', async () => {
    const { labels } = await instances(`${init}
Begin(self) == x = 0 /\\ x' = 1 /\\ UNCHANGED y
End(self) == x = 1 /\\ x' = 0 /\\ y' = y \\cup {self}
Process(self) == Begin(self) \\/ End(self)
Next == \\E self \\in Node : Process(self)`);
    expect(labels.toSorted()).toEqual(['Begin(a1)', 'Begin(a2)', 'End(a1)', 'End(a2)']);
  });

  it('supports strings, records, sets and expressions as arguments', async () => {
    const { labels } = await instances(`${init}
Tell(m, k) == x' = k /\\ UNCHANGED y
Next == \\E m \\in [type : {"a", "b c"}], S \\in SUBSET Node : Tell(m, Cardinality(S))`);
    expect(labels).toContain('Tell([type |-> "b c"], 2)');
    expect(labels).toHaveLength(6);
  });

  it.each([
    // Keep is also in the scope of these quantifiers, but its argument does not depend on them.
    ['a variable', 'Next == \\E n \\in y : Drop(n)'],
    ['an interval bounded by a variable', 'Next == \\E n \\in 1..x : Drop(n)'],
    ['an operator that uses a variable', 'Rest == Node \\ y\nNext == \\E n \\in Rest : Drop(n)'],
    ['an argument that uses a variable', 'Next == \\E n \\in Node : Drop(x)'],
    ['an infinite set', 'Next == \\E n \\in Nat : Drop(n)'],
  ])('omits parameters that range over %s', async (_, next) => {
    const { labels, stateDependent } = await instances(`${init}
Drop(n) == y' = y \\ {n} /\\ UNCHANGED x
Keep(n) == UNCHANGED <<x, y>>
${next} \\/ (\\E k \\in Node : Keep(k))`);
    expect(stateDependent).toEqual(['Drop']);
    expect(labels.toSorted()).toEqual(['Drop()', 'Keep(a1)', 'Keep(a2)']);
  });

  it('omits parameters if the constants are unknown', async () => {
    const { stateDependent } = await instances(
      `${init}\nDrop(n) == y' = y \\ {n} /\\ UNCHANGED x\nNext == \\E n \\in Node : Drop(n)`,
      {},
    );
    expect(stateDependent).toEqual(['Drop']);
  });

  it('omits parameters from all occurrences of an action if one cannot be enumerated', async () => {
    const { labels } = await instances(`${init}
Drop(n) == y' = y \\ {n} /\\ UNCHANGED x
Next == \\/ \\E n \\in y : Drop(n)
        \\/ \\E n \\in Node : x = 0 /\\ Drop(n)`);
    expect(labels).toEqual(['Drop()', 'Drop()']);
  });

  it('uses Next itself if it has no named subactions', async () => {
    const { labels } = await instances(`${init}\nNext == x' = x /\\ y' = y`);
    expect(labels).toEqual(['Next()']);
  });
});
