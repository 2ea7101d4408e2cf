// Pairs an INSTANCE with its entry among the table's refinements.
import type { Instance } from '@synod/compiler';
import { call, expectKind, type ObjectValue, object, toTerm, typed } from '../code/value.js';
import { untested } from '../formula/shape.js';
import { leaf, type Origin, refuse, type Term, term } from '../formula/term.js';
import { originOf } from '../tla.js';
import { domainsOf, nextOf, type Obligation, type Subject, variableShapes } from './subject.js';

function substituted(
  { tla, typedState }: Subject,
  instance: Instance,
  formals: readonly Term[],
  type: 'constants' | 'variables',
): Term {
  const substitute = tla.substitution(instance, formals, typedState.scope);
  const fields = tla.declaredIn(instance.module, type).map((name) => [name, substitute(name)] as const);
  return toTerm(object(fields), originOf(instance));
}

/** The abstract state that a refinement mapping returns is what the instance substitutes for the variables. */
export function mapping(
  subject: Subject,
  instance: Instance,
  formals: readonly Term[],
  state: ObjectValue,
  at: Origin,
): ReturnType<Obligation> {
  const abstract = subject.tla.scopeOf(instance.module, (name) => leaf('variable', name, untested));
  for (const [name, { kind }] of variableShapes(abstract, originOf(instance))) {
    const value = toTerm(state.fields.get(name), state.at ?? at);
    // The abstract code reads a sequence as an array, so an equal function would not do.
    if (kind === 'sequence') typed('sequence', value, value.at ?? at);
  }
  return [toTerm(state, at), substituted(subject, instance, formals, 'variables')];
}

/** The entry has the right abstract specification, constants and parameters. */
export function instanceObligations(
  subject: Subject,
  instance: Instance,
  formals: readonly Term[],
  entry: ObjectValue,
): readonly Obligation[] {
  const { tla, k, module } = subject;
  const { fields, at = subject.at } = entry;
  const constants: Obligation = () => {
    const above = subject.tablesOf(instance.module).find((table) => table === fields.get('above'));
    if (above === undefined) refuse(`an abstract specification other than ${instance.module}`, at);
    const other = tla.claimedActions(module, instance).find((action) => action !== nextOf(above, at));
    if (other !== undefined) refuse(`an abstract specification other than that of ${other}`, at);
    const given = expectKind('object', call(fields.get('constants'), [k], at), at);
    const declared = tla.declaredIn(instance.module, 'constants');
    const used = [...given.fields].filter(([name]) => declared.includes(name));
    return [
      toTerm(object(used, given === k ? at : given.at), at),
      substituted(subject, instance, formals, 'constants'),
    ];
  };
  // A parameter ranges over the constant set whose elements the module passes for it.
  const domains: Obligation = () => {
    const passed = formals.map((formal, index) => {
      const sets = tla.usesOf(instance).map((args) => args[index]?.variable?.domain);
      return sets.find((set) => set?.op === 'constant') ?? formal;
    });
    return [term('tuple', domainsOf(subject, entry), at), term('tuple', passed, originOf(instance))];
  };
  return [constants, domains];
}
