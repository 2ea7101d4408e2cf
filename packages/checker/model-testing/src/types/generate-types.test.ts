import { GraphBuilder } from '@synod/spec';
import { graphSpace, modelOf } from '@synod/state-space/internal';
import { modelValue, set, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { constants, counter } from '../../../state-space/test/counter.js';
import { modelOfText } from '../../../trace-validation/test/text-model.js';
import { generateTypes } from './generate-types.js';

/** The generated type for a graph with one action and these argument tuples. */
function text(
  action: string,
  parameters: readonly (readonly TlaValue[])[],
  formals?: readonly string[],
): string {
  const builder = new GraphBuilder('M', ["a'b", 'n']);
  const state = builder.state([0, 0]);
  builder.initial(state);
  for (const args of parameters) builder.step(state, builder.label(action, args), state);
  const graph = builder.build();
  const named = formals === undefined ? {} : { formals: new Map([[action, formals]]) };
  const space = graphSpace(graph, { parameters: true, ...named });
  return generateTypes({ space, graph: () => graph }, 'M');
}

describe('generateTypes', () => {
  it('uses literal types for parameter values', () => {
    expect(generateTypes(modelOf(counter(), constants), 'Counter')).toBe(
      `export interface Counter {
  readonly actions: {
    readonly Add: { readonly by: 1 | 2 };
  };
  readonly variables: 'n';
  readonly state: {
    readonly n: 0 | 1 | 2 | 3 | 4;
  };
}

export interface CounterState {
  readonly n: number;
}

export type CounterEvent =
  | { readonly type: 'Add'; readonly by: number };
`,
    );
  });

  it("types a reducer's arrays and Sets, and the parameters that no state allows", async () => {
    const model = await modelOfText(
      String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES slots, last
Init == slots = [i \in 0..1 |-> {}] /\ last = <<0, "a">>
Store(s) == slots' = [slots EXCEPT ![0] = s] /\ UNCHANGED last
Put(u, s) == u = "a" /\ Store(s)
Next == \E u \in {"a", "guest"} : Put(u, {1})
====`,
      'INIT Init NEXT Next',
    );
    const [, types] = generateTypes(model, 'M').split('interface MState');
    expect(types).not.toContain('Store');
    expect(types).toContain('slots: ReadonlyArray<ReadonlySet<number>>;');
    expect(types).toContain("last: readonly [number, 'a'];");
    expect(types).toContain("type: 'Put'; readonly u: 'a' | 'guest'; readonly s: ReadonlySet<number> }");
  });

  it('uses escaped string literals for model values and strings', () => {
    const both = text(
      'A',
      [
        [modelValue('p1'), "it's"],
        [modelValue('p2'), 'a"\n\\'],
      ],
      ['p', 'q'],
    );
    expect(both).toContain(`readonly p: 'p1' | 'p2'; readonly q: 'a"\\n\\\\' | 'it\\'s'`);
    expect(both).toContain(`readonly variables: 'a\\'b' | 'n';`);
  });

  it('uses primitive types if there are many values', () => {
    const many = (count: number): string =>
      text(
        'A',
        Array.from({ length: count }, (_, i) => [i, `s${i}`, i % 2 === 0]),
        ['a', 'b', 'c'],
      );
    expect(many(20)).toContain(' | 18 | 19; ');
    expect(many(21)).toContain('readonly a: number; readonly b: string; readonly c: false | true');
  });

  it('uses Json for sets, and imports it', () => {
    const sets = text('A', [[set([1])], [2]], ['Q']);
    expect(sets).toContain('readonly Q: Json');
    expect(sets).toMatch(/^import type \{ Json \} from '@synod\/conformance';\n\nexport interface M/);
    expect(text('A', [[1]], ['Q'])).not.toContain('import');
  });

  it('uses an index signature if parameter names are unknown', () => {
    expect(text('A', [[1]])).toContain('readonly A: { readonly [parameter: string]: Json };');
    expect(text('A', [[]])).toContain('readonly A: Readonly<Record<string, never>>;');
    expect(text('V!A-1', [[1]], ['a'])).toContain("readonly 'V!A-1': { readonly a: 1 };");
  });
});
