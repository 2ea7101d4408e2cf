// Pairs a definition with its code: the exported function, and the entries of the table.
import type { Unit } from '@synod/compiler';
import { call, expectKind, type ObjectValue, toTerm, typed, type Value } from '../code/value.js';
import { elementOf, untested } from '../formula/shape.js';
import { leaf, type Origin, operands, prime, refuse, type Term, term } from '../formula/term.js';
import { originOf, valueOf } from '../tla.js';
import { instanceObligations, mapping } from './instances.js';
import { domainsOf, type Obligation, type Subject } from './subject.js';

/** None for a definition without code of its own, such as a temporal formula. */
export function definitionObligations(subject: Subject, unit: Unit, name: string): readonly Obligation[] {
  const { table, exports, k } = subject;
  const { state, scope } = name === 'TypeOK' ? subject.anyState : subject.typedState;
  const label = subject.labels.get(name);
  const action = label === undefined ? undefined : subject.actions.get(label);
  const operator = subject.operators.get(name);
  const refinement = subject.refinements.get(name);
  if ((unit.type === 'instance') !== (refinement !== undefined)) {
    const { at } = expectKind('array', table.fields.get('refinements'), subject.at);
    refuse(`refinements that do not match the module at ${name}`, at);
  }
  const formals = formalsOf(subject, unit, action ?? operator ?? refinement);
  const formula = (): Term => valueOf(scope, name, formals, originOf(unit));
  const isNext = name === subject.next;

  const against = (result: Value, at: Origin, isLabelled: boolean): ReturnType<Obligation> => {
    if (unit.type === 'instance')
      return mapping(subject, unit, formals, expectKind('object', result, at), at);
    const isAction = name === 'Init' || isNext || label !== undefined || result.kind === 'states';
    if (!isAction)
      return [result.kind === 'iterator' ? result.set : toTerm(result, at), assignedValue(formula())];
    const code = expectKind('states', result, at).formula;
    if (name === 'Init') return [code, prime(formula())];
    return [code, isLabelled ? labelled(subject, formula()) : formula()];
  };
  const obligations: Obligation[] = [];
  const addEntry = (owner: ObjectValue | undefined, field: string, args: readonly Value[]): void => {
    const at = owner?.at ?? subject.at;
    if (owner) obligations.push(() => against(call(owner.fields.get(field), args, at), at, field === 'Next'));
  };
  /** An export takes the constants and the state only if it needs them. */
  const callExport = (f: Value, args: readonly Term[]): readonly [Value, Origin] => {
    const { parameters, at = subject.at } = expectKind('function', f, subject.at);
    const leading = parameters.slice(0, Math.max(0, parameters.length - args.length)).map((parameter) => {
      if (parameter === 'k' || parameter === '_') return k;
      return parameter === 's' || parameter === 'state' ? state : refuse('this parameter list', at);
    });
    return [call(f, [...leading, ...args], at), at];
  };

  const own = exports(name);
  if (own) obligations.push(() => against(...callExport(own, formals), isNext && label === undefined));
  // A set may be transcribed as its membership test: `isMessage(k, m)` is `m \in Message`.
  const test = exports(`is${name}`);
  const element = leaf('formal', 'the element', untested);
  if (test) {
    const membership = (): Term => term('\\in', [element, formula()], originOf(unit));
    obligations.push(() => [typed('boolean', ...callExport(test, [...formals, element])), membership()]);
  }
  addEntry(action, 'next', [k, state, ...formals]);
  addEntry(operator, 'value', [k, state, ...formals]);
  addEntry(refinement, 'mapping', [k, state, ...formals]);
  if (name === 'Init') addEntry(table, 'Init', [k]);
  if (isNext) addEntry(table, 'Next', [k, state]);
  if (isNext) obligations.push(() => actionDomains(subject, labelled(subject, formula())));
  if (unit.type === 'instance' && refinement)
    obligations.push(...instanceObligations(subject, unit, formals, refinement));
  return obligations;
}

/** A parameter has the shape of its domain in the table, or else of its argument in the first use. */
function formalsOf(subject: Subject, unit: Unit, entry: ObjectValue | undefined): readonly Term[] {
  const domains = domainsOf(subject, entry);
  const [args] = subject.tla.usesOf(unit);
  return ('parameters' in unit ? unit.parameters : []).map(({ name }, index) => {
    const domain = domains[index];
    return leaf(
      'formal',
      name,
      (domain === undefined ? args?.[index]?.shape : elementOf(domain.shape)) ?? untested,
    );
  });
}

/** `Send(m) == msgs' = e` is transcribed as a function that returns e. */
function assignedValue(t: Term): Term {
  return t.op === '=' && operands(t)[0].op === 'primed' ? operands(t)[1] : t;
}

/** Adds the labels that TLC gives the steps of a next-state relation. */
function labelled(subject: Subject, t: Term): Term {
  const label = t.op === 'use' ? subject.labels.get(String(t.name)) : undefined;
  if (label !== undefined) return term('/\\', [term('label', t.actuals ?? [], t.at, label), t], t.at);
  if (!['use', '\\/', '\\E'].includes(t.op)) return t;
  return { ...t, args: t.args.map((arg) => labelled(subject, arg)) };
}

const labelsIn = (t: Term): readonly Term[] => (t.op === 'label' ? [t] : t.args.flatMap(labelsIn));

/** The parameters of each action range over the sets that Next quantifies over. */
function actionDomains(subject: Subject, next: Term): ReturnType<Obligation> {
  const listed = Array.from(subject.actions, ([name, entry]) =>
    term('label', domainsOf(subject, entry), entry.at, name),
  );
  const quantified = labelsIn(next).map((label) => ({
    ...label,
    args: label.args.map((x) => x.variable?.domain ?? x),
  }));
  return [term('set', listed, subject.at), term('set', quantified, next.at)];
}
