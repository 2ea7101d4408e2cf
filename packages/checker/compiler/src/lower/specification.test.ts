import { parseConfig } from '@synod/tla';
import { describe, expect, test } from 'vitest';
import { type CompiledModel, compileModel } from '../compile.js';
import { loadModules } from '../resolve/load-modules.js';

async function compile(formula: string, cfg = 'SPECIFICATION Spec PROPERTY Formula'): Promise<CompiledModel> {
  const texts: Readonly<Record<string, string>> = {
    Inner: String.raw`---- MODULE Inner ----
VARIABLE v
Stays == \A j \in v : [](j \in v)
====`,
    Jobs: String.raw`---- MODULE Jobs ----
CONSTANT Job
VARIABLE pending
Init == pending = Job
Finish(j) == j \in pending /\ pending' = pending \ {j}
Spec == Init /\ [][\E j \in Job : Finish(j)]_pending
Stays(S) == \A j \in S : [](j \in pending)
Always(F) == []F
I == INSTANCE Inner WITH v <- pending
J(S) == INSTANCE Inner WITH v <- S
Formula == ${formula}
====`,
  };
  const modules = await loadModules('Jobs', async (name) => texts[name]);
  return compileModel({ modules, root: 'Jobs', config: parseConfig(`CONSTANT Job = {1, 2} ${cfg}`) });
}

describe('a quantifier over a set that depends on the state is not moved under []', () => {
  const rejection = { code: 'tla-unsupported', message: expect.stringContaining('non-constant set') };

  test.for(
    String.raw`\A j \in pending : [](j \in pending)
\A v \in {pending} : [](pending = v)
\A v \in {pending} : [][pending = v]_pending
\A i \in Job, j \in pending : [](j \in pending)
\A i \in Job : \A j \in pending \ {i} : i \in Job /\ [](j \in pending)
\A j \in {i \in Job : ENABLED Finish(i)} : [](j \in pending)
LET S == pending IN \A j \in S : [](j \in S)
Stays(pending)
I!Stays
J(pending)!Stays`.split('\n'),
  )('%s', async (formula) => {
    await expect(compile(formula)).rejects.toMatchObject(rejection);
  });

  test('in a specification', async () => {
    const compiled = compile(String.raw`Spec /\ Stays(pending)`, 'SPECIFICATION Formula');
    await expect(compiled).rejects.toMatchObject(rejection);
  });
});

test.for(['Stays(Job)', String.raw`LET S == Job IN \A i \in S : Stays(S \ {i})`, 'J(Job)!Stays'])(
  'a quantifier over a constant set is moved under []: %s',
  async (formula) => {
    const { lowered } = await compile(formula);
    expect(lowered.properties).toMatchObject([{ always: [{}], temporal: [] }]);
  },
);

test.for([
  String.raw`[](Finish(1) \/ UNCHANGED pending)`,
  String.raw`[](\/ Finish(1) \/ UNCHANGED pending \/ Finish(2))`,
  String.raw`Always(Finish(1) \/ UNCHANGED pending)`,
])('an action that only resembles [A]_v is rejected: %s', async (formula) => {
  await expect(compile(formula)).rejects.toMatchObject({ code: 'tla-level' });
});
