import { key } from '@synod/tla';
import * as fc from 'fast-check';
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { DisabledSteps } from '../src/run/next-steps.js';
import type { EnabledStep } from '../src/types.js';
import { Explainer } from '../src/worker/explain.js';
import { ModelSession } from '../src/worker/model-session.js';
import { bundled } from './models.js';
import { filesOf, ndjson, open, redRows, showReport } from './render-trace.js';

describe('generated specifications and traces', () => {
  const awkwardNames = fc.oneof(
    fc.constantFrom(
      'node-1',
      'host:80',
      '/a/b',
      'two words',
      '<b>',
      '',
      '"',
      '\\',
      'a, b',
      ')',
      '~1',
      '007',
      'TRUE',
    ),
    fc.constantFrom('__proto__', 'constructor', 'a\nb', '日本', '<<', 'x'.repeat(300)),
    fc.string(),
  );
  const cases = fc.record({
    names: fc.uniqueArray(awkwardNames, { minLength: 2, maxLength: 3 }),
    // The page special-cases Paxos's action and variable names. Other specifications that use them must still work.
    action: fc.constantFrom('Take', 'Phase1a', 'Phase1b', 'Phase2a', 'Phase2b', 'VoteFor'),
    count: fc.constantFrom('count', 'maxBal'),
    log: fc.constantFrom('log', 'msgs', 'votes'),
    entry: fc.constantFrom(
      'n',
      '<<n, 1>>',
      '[who |-> n]',
      '[type |-> "1a", bal |-> 2000000000]',
      '[m \\in {n} |-> {}]',
    ),
    hasProcesses: fc.boolean(),
    diverges: fc.boolean(),
  });

  it('are shown with the correct verdict, and can be stepped through', async () => {
    const property = fc.property(
      cases,
      async ({ names, action, count, log, entry, hasProcesses, diverges }) => {
        const files = {
          'User.tla': `---- MODULE User ----
Node == {${names.map((name) => key(name)).join(', ')}}
VARIABLES ${count}, ${log}
Init == ${count} = [n \\in Node |-> 0] /\\ ${log} = {}
${action}(n) == ${count}[n] = 0 /\\ ${count}' = [${count} EXCEPT ![n] = 2000000000] /\\ ${log}' = ${log} \\cup {${entry}}
Next == \\E n \\in Node : ${action}(n)
====`,
          'User.cfg': 'INIT Init NEXT Next',
        };
        const events = [...names, ...(diverges ? names.slice(0, 1) : [])].map((n) => ({
          action,
          params: { n },
          ...(hasProcesses && { process: `on ${n}` }),
        }));
        const { html, result } = await open({
          ...files,
          'run.ndjson': ndjson({ trace: 1, spec: 'User' }, ...events),
        });
        expect(result.report.verdict, result.report.reason).toBe(diverges ? 'diverges' : 'conforms');
        expect(redRows(html)).toEqual(diverges ? [events.length + 1] : []);

        const source = bundled.sourceForFiles(filesOf(files));
        const session = await ModelSession.open(source);
        const [first, step] = [session.info.initial[0], session.inspect(0).next[0]] as [
          EnabledStep,
          EnabledStep,
        ];
        const id = session.idOf(step.state);
        expect(id).toBe(step.to);
        const details = { ...session.inspect(id), disabled: session.disabledSteps(id) };
        expect(render(h(DisabledSteps, { state: step.state, details })).match(/<details/g)).toHaveLength(1);
        const { definitions } = (await Explainer.open(source)).explain(first.state, step);
        expect(definitions.map(({ name }) => name)).toEqual([action]);
        const report = showReport({ source, path: ['', step.label], states: [first.state, step.state] });
        expect(report).toContain('state 2 of 2');
      },
    );
    await fc.assert(property, { seed: 44, numRuns: 60 });
  });
});
