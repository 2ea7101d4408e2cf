// A program with the steps of a module has its behaviours too. So the model checker decides its temporal properties and theorems.
import type { Checklist } from '@synod/checklist/internal';
import type { Trace } from '@synod/explorer';
import type { ModelSettings } from '@synod/state-space/node/internal';
import type { Failure } from './explain.js';
import type { EquivalenceOptions } from './program.js';
import type { Reference } from './reference.js';

/** Decides the properties that the comparison of steps has left open, and returns the violation, if any. */
export async function decideLiveness(
  checklist: Checklist,
  reference: Reference,
  { expired }: ModelSettings,
  { allow, mode }: EquivalenceOptions,
): Promise<readonly Failure[]> {
  const { spec, compiled } = reference;
  const open = checklist.pending('property');
  const hasTheorems = spec.modules
    .values()
    .some(({ isBuiltIn, units }) => isBuiltIn !== true && units.some(({ type }) => type === 'theorem'));
  if (open.length === 0 && !hasTheorems) return [];
  if ((spec.events?.unnamedSteps() ?? []).length > 0) {
    const reason = 'the option "events" leaves out some steps ("synod check" checks it)';
    for (const check of open) checklist.remark(check, 'needs-search', reason);
    return [];
  }
  const { checkLoadedModel } = await import('@synod/explorer/internal');
  const { events: _, ...config } = spec.config;
  const others = { invariants: [], postcondition: undefined, postconditions: [], possible: [] };
  const properties = open.map(({ name }) => name);
  const { conclusion, result } = await checkLoadedModel({
    source: { ...spec, config: { ...config, ...others, properties, checkDeadlock: false } },
    options: { allow },
    host: {
      optionName: (option) => option,
      aroundSearch: (search) => search(),
      sharesAllowances: true,
    },
    processors: 1,
    startTime: performance.now(),
    deadline: expired?.at,
  });
  checklist.addUnchecked(
    conclusion.unchecked.filter(({ kind }) => kind === 'property' || kind === 'invariant'),
  );
  for (const check of conclusion.passed.filter(({ kind }) => kind === 'property')) {
    checklist.add(check);
    if (mode === 'refinement')
      checklist.remark(
        check,
        'option',
        'the module has it, but a refinement may omit the steps that it needs',
      );
    else checklist.pass(check, { unit: 'states', count: compiled.graph.size });
  }
  for (const check of conclusion.violated) {
    checklist.add(check);
    checklist.fail(check);
  }
  return result.verdict === 'violated' ? [failureOf(result.message, result.counterexample, reference)] : [];
}

function failureOf(message: string, { steps, loop }: Trace, { labels, eventsOf }: Reference): Failure {
  const actions = [...steps.slice(1), ...(loop?.stuttering === false ? [loop] : [])].map(
    ({ action }) => action,
  );
  const path = actions.flatMap((action) => labels.find(({ key }) => key === action) ?? []);
  const end = loop?.stuttering === true ? 'no step forever' : `again from state ${(loop?.start ?? 0) + 1}`;
  const behaviour = `behaviour: ${[...actions, ...(loop === undefined ? [] : [end])].join(', ')}`;
  return {
    text: [message, behaviour, ...(loop?.reasons ?? [])].join('\n'),
    events: path.length === actions.length ? eventsOf(path) : [],
  };
}
