// Lists the reasons why a search without a violation shows less than it seems to.
import { describeFormula, misplacedInvariant, type Probe, sampledChoice } from '@synod/compiler/internal';
import { conditionsResult } from './conditions.js';
import { constantConditions, hasOwnRemark, trueByForm, withCause } from './constant-conditions.js';
import { type Doubt, type Job, searchRestrictions } from './job.js';
import { actionsOutsideNext, deadActions } from './left-out.js';
import type { PhaseResults } from './phases.js';

/** Empty for a run that failed or was stopped, which claims nothing. */
export function doubtsAbout(job: Job, results: PhaseResults): readonly Doubt[] {
  const { outcome, search } = results;
  if ((outcome.type !== 'complete' && outcome.type !== 'walked') || search.distinct === 0) return [];
  // What random walks do not reach may still be reachable, and they apply no reduction.
  const isExhaustive = outcome.type === 'complete' && (search.left ?? 0) === 0;
  return [
    ...statePredicates(job, results),
    ...trueByForm(job),
    ...job.probes.filter((probe) => isConstantMapping(probe, job)).map((probe) => withoutWitness(probe, '')),
    ...(isExhaustive
      ? [
          ...missingWitnesses(job, results),
          ...(search.reductions ?? []),
          ...randomChoice(job),
          ...standstill(job, results),
        ]
      : []),
    ...deadActions(job, search.unreduced ?? search),
    ...((search.left ?? 0) === 0 ? actionsOutsideNext(job) : []),
    ...untestedConditions(job, results),
    ...(results.doubts ?? []),
  ];
}

/** A state predicate under PROPERTY passes if it holds in all states too, because either meaning is then true. */
function statePredicates({ model: { lowered }, probes }: Job, { search }: PhaseResults): readonly Doubt[] {
  return lowered.properties.flatMap((property): readonly Doubt[] => {
    const predicate = misplacedInvariant(property, lowered);
    const { name } = property;
    const probe = probes.find(({ role, check }) => role === 'state predicate' && check.name === name);
    const failsLater = probe && search.witnessed?.has(probe.name);
    if (predicate === undefined || failsLater === false) return [];
    const later = failsLater === true ? ', and the property does not hold in a later one' : '';
    const reason = `${describeFormula(predicate)} is a state predicate, so it was checked only in the initial states${later}; list it under INVARIANT, or write []${name}`;
    return [{ kind: 'property', name, waiver: 'initial-states-only', reason }];
  });
}

/** The one missing witness that takes no search to establish. */
function isConstantMapping({ role, always }: Probe, { model }: Job): boolean {
  return role === 'abstract step' && always.some((part) => model.lowered.lowering.facts.isConstant(part));
}

function missingWitnesses(job: Job, { search, liveness }: PhaseResults): readonly Doubt[] {
  const restrictions = searchRestrictions(job);
  const scope = restrictions === undefined ? '' : ` under ${restrictions}`;
  const behaviours = liveness?.fairBehaviours;
  const held = job.model.unchecked.map(({ name }) => name).filter((name) => liveness?.held.includes(name));
  const unknown = new Set(behaviours === undefined && job.model.lowered.fairness.length > 0 ? held : []);
  const doubts = held.flatMap((name) => withoutFairBehaviour(name, liveness));
  const unwitnessed: Probe[] = [];
  for (const probe of job.probes) {
    const { name, role, check, parent } = probe;
    const fair = behaviours?.get(check.name);
    const hasWitness = (of: string): boolean =>
      search.witnessed?.has(of) === true || fair?.witnessed.has(of) === true;
    const isTemporal = probe.temporal.length > 0;
    if (role === 'guard' || role === 'state predicate' || hasWitness(name) || isConstantMapping(probe, job))
      continue;
    if (isTemporal && (!held.includes(check.name) || fair?.unsatisfiable !== undefined)) continue;
    if ((isTemporal ? fair : search.witnessed) === undefined) {
      if (hasOwnRemark(probe) || probe.isDecisive === true) unknown.add(check.name);
    } else if (parent === undefined || hasWitness(parent)) unwitnessed.push(probe);
  }
  doubts.push(
    ...unwitnessed.filter(hasOwnRemark).map((probe) => withoutWitness(probe, scope)),
    ...constantConditions(unwitnessed, scope),
  );
  if (unknown.size === 0) return doubts;
  const reason =
    search.externalEngine === undefined
      ? 'the test for a vacuous pass was stopped, or could not be evaluated'
      : 'TLC does not detect vacuous passes; check a smaller model too';
  return [
    ...doubts,
    { kind: 'search', name: `the vacuity of ${[...unknown].join(', ')}`, waiver: 'vacuity-unknown', reason },
  ];
}

function withoutFairBehaviour(name: string, liveness: PhaseResults['liveness']): readonly Doubt[] {
  const conditions = liveness?.fairBehaviours?.get(name)?.unsatisfiable?.map(describeFormula).join(' and ');
  if (conditions === undefined) return [];
  const [scope, remedy] =
    liveness?.isConstrained === true
      ? [
          ' within the constraints',
          'weaken the fairness, or bound the model with guards instead of a constraint',
        ]
      : ['', 'weaken the fairness, or add the missing steps to Next'];
  const reason = `there is no fair behaviour${scope}, because none satisfies ${conditions}; ${remedy}`;
  return [{ kind: 'property', name, waiver: 'no-fair-behaviour', reason }];
}

function withoutWitness(probe: Probe, scope: string): Doubt {
  const { check, role, subject, steps, temporal, isInitial } = probe;
  const text = describeFormula(subject);
  if (role === 'abstract step') {
    const reason = `every step${scope} stutters in the abstract specification, so ${text} is never taken under this refinement mapping`;
    return { ...check, waiver: 'no-abstract-step', reason };
  }
  const unit = temporal.length > 0 ? 'fair behaviour' : steps.length > 0 ? 'step' : 'reachable state';
  const { line, column } = subject.span;
  return {
    // The rest of the check has passed.
    kind: check.kind,
    name: `the implication at ${line}:${column} in ${check.name}`,
    waiver: 'unreached-premise',
    reason: isInitial
      ? `its premise ${text} is false at the start of every ${unit}${scope}; use a model that starts there, or write ~> or [](… => …) to cover later states`
      : withCause(`its premise ${text} is true in no ${unit}${scope}`, probe.misspelling?.()),
  };
}

/** A model that only lists states says so with its next-state relation. This one has steps, but takes none. */
function standstill(job: Job, { search, logs }: PhaseResults): readonly Doubt[] {
  const exact = search.unreduced ?? search;
  const { depth, distinct, generated, actionSteps } = exact;
  if (depth !== 1 || (distinct > 1 && generated > distinct) || logs !== undefined) return [];
  const { constraints, actionConstraints, view } = job.model.engine;
  const mayHideSteps =
    view !== undefined && search.unreduced === undefined && actionSteps?.some(Boolean) !== false;
  if (mayHideSteps || job.options.until !== undefined) return [];
  const isCutOff = constraints.length + actionConstraints.length > 0 && generated > distinct;
  if (!isCutOff && deadActions(job, exact).length === 0) return [];
  const reason = `it takes no step${isCutOff ? ' within the constraints' : ''}, so only the initial states were checked`;
  return [{ kind: 'search', name: 'the next-state relation', waiver: 'no-steps', reason }];
}

/** A simulation, like a random constant, samples on purpose. */
function randomChoice({ model, options }: Job): readonly Doubt[] {
  const sampled = sampledChoice(model.lowered);
  if (sampled === undefined) return [];
  const isDoubt = sampled.isInStep && options.simulate === undefined;
  const remedy = isDoubt ? '; use a quantifier to try them all' : '';
  const reason = `${describeFormula(sampled.choice)} tries only one${remedy}`;
  const name = 'the other outcomes of a random choice';
  return [{ kind: 'search', name, waiver: isDoubt ? 'random-choice' : 'simulation', reason }];
}

function untestedConditions(job: Job, { judgements }: PhaseResults): readonly Doubt[] {
  if (judgements === undefined) return [];
  const restrictions = searchRestrictions(job);
  const scope = restrictions === undefined ? '' : ` under ${restrictions}`;
  const names: string[] = [];
  return conditionsResult(job, judgements).untested.map(({ text, place, definition, values }) => {
    const name = `the condition at ${place.line}:${place.column} in ${definition}`;
    // The checklist merges checks of the same name, and several conditions can start at one place.
    names.push(name);
    const count = names.filter((other) => other === name).length;
    // A translation does not say which of its conditions come from a macro.
    const source = [...job.source.modules.values()].find(({ file }) => file === place.file);
    const caveat = /--(?:fair\s+)?algorithm\b.*\bmacro\s+\w+\s*\(/s.test(source?.text ?? '')
      ? '. If it comes from a macro, this holds for this expansion only, and another call may need it'
      : '';
    return {
      kind: 'comparison',
      name: count === 1 ? name : `${name} (${count})`,
      waiver: 'untested-condition',
      reason: `\`${text}\` (${place.file}, line ${place.line}) decides nothing${scope}: the same states and steps result if it is always ${values.join(' or always ')}; either the model is too small to test it, or it is redundant${caveat}`,
    };
  });
}
