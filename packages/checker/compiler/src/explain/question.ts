import { elementsText, setsText, withElements } from '../code/collections.js';
import { argumentsOf, bindParameters, useOfValues, writeLet } from '../code/definition-code.js';
import { runCode } from '../code/load-program.js';
import { newWriter, writeCase, writeIf } from '../code/value-code.js';
import { codeOf, declaring, listOf, type Specification, valueOf, type Writer } from '../code/writer.js';
import type { Definition, Formula, Local } from '../formula/formula.js';
import { localUse, newDefinition } from '../formula/formula.js';
import { componentsOf } from '../formula/place.js';
import type { Span } from '../parse/syntax.js';
import { runtime } from '../values/builtins.js';
import type { Stored, Value } from '../values/item.js';
import * as explainers from './explain.js';

/** Shared by all questions about one specification. */
export interface Asked extends Omit<Specification, 'sets'> {
  /** Stand for the variables of the next state where there is none. */
  readonly noNext: readonly Stored[];
}

/** The values of a formula's locals, and those of the variables in a state and the next one. */
export type Moment = [given: readonly Value[], now: readonly Stored[], next: readonly Stored[]];

/** A formula that is asked for its value, or why it has it. The code for either is made when it is first asked for. */
export interface Question {
  /** How many values it takes. */
  readonly arity: number;
  /** Of the formula, for errors about its value as a whole. */
  readonly span: Span;
  readonly value: (...moment: Moment) => Value;
  readonly why: (...moment: Moment) => explainers.Why;
}

/** Generates and runs code that may read both states. @param write returns the code of the result */
export function loadQuestion({ noNext, ...specification }: Asked, write: (w: Writer) => string): unknown {
  const w = newWriter({ ...specification, sets: new Set() });
  const result = write(w);
  const { code, data } = codeOf(w, [...declaring([...w.state('x'), ...w.state('p')]), `return ${result};`]);
  return runCode(code, data, { ...runtime, ...explainers }, { F: w.formulas, N: noNext });
}

/** A formula as a definition without parameters. */
export function asDefinition(of: Definition | Formula, { lowering }: Asked): Definition {
  return 'op' in of ? { ...newDefinition(lowering, '', of), inner: false } : of;
}

export function questionOf(of: Definition | Formula, asked: Asked): Question {
  const definition = asDefinition(of, asked);
  /** Writes and loads a function that gives what is written of a use of the definition. */
  const load = (write: (w: Writer, use: Formula<'call'>) => string): unknown =>
    loadQuestion(asked, (w) =>
      w.function(['v', 'now', 'next'], (inner) => {
        inner.push(`${listOf(w.state('x'))} = now;`, `${listOf(w.state('p'))} = next;`);
        return write(inner, useOfValues(inner, definition));
      }),
    );
  const whenAsked = (write: Parameters<typeof load>[0]): ((...moment: Moment) => never) => {
    let made: ((...moment: Moment) => never) | undefined;
    return (...moment) => (made ??= load(write) as NonNullable<typeof made>)(...moment);
  };
  const { parameters, body } = definition;
  return {
    arity: parameters.length,
    span: body.span,
    value: whenAsked(valueOf),
    // It is told what decides within the definition, not that it is used.
    why: whenAsked((w, use) => (isOpen(use) ? sceneOf(w, use) : whyText(w, use))),
  };
}

function whyText(w: Writer, formula: Formula): string {
  const numbered = (one: Formula): string => `F[${w.formulas.push(one) - 1}]`;
  const why = (write: (inner: Writer) => string): string => w.function(['context'], write);
  const same = (write: (inner: Writer) => string): string =>
    why((inner) => inner.run('explain', write(inner), 'context'));
  const because = (name: keyof typeof explainers, write: (inner: Writer) => readonly string[]): string =>
    why((inner) => inner.run(name, 'context', numbered(formula), ...write(inner)));
  switch (formula.op) {
    case 'and':
    case 'or':
      return because(formula.op === 'and' ? 'explainConjunction' : 'explainDisjunction', (inner) =>
        formula.items.map((item) => whyText(inner, item)),
      );
    case 'forall':
    case 'exists': {
      const { bounds, body } = formula;
      const locals = bounds.flatMap((bound) => bound.locals);
      return because('explainQuantifier', (inner) => [
        listOf(setsText(inner, bounds, elementsText)),
        withElements(inner, bounds, (own) => own.truth(body)),
        withElements(inner, bounds, (own) => sceneText(own, bindingsOf(locals, body), body)),
      ]);
    }
    case 'if':
      return same((inner) => writeIf(inner, formula, whyText));
    case 'case':
      return same((inner) => writeCase(inner, formula, whyText));
    case 'let':
      return same((inner) => writeLet(inner, formula, whyText));
    case 'enabled':
      return because('explainEnabled', (inner) => [inner.value(formula), guardsText(inner, formula.action)]);
    case 'call':
      if (!isOpen(formula)) break;
      return because('explainCall', (inner) => [sceneOf(inner, formula)]);
    case 'builtin': {
      const [left, right] = formula.arguments as [Formula, Formula];
      if (formula.name === '~') return because('explainNegation', (inner) => [whyText(inner, left)]);
      if (formula.name !== '=>') break;
      return because('explainImplication', (inner) => [inner.truth(left), whyText(inner, right)]);
    }
    default:
  }
  return because('explainWhole', (inner) => [
    inner.truth(formula),
    ...detailsOf(inner, formula).map((each) => listOf([numbered(each), inner.later(each)])),
  ]);
}

/** Whether what decides within a definition can be told: not within one that stands for a value. */
function isOpen(formula: Formula): formula is Formula<'call'> {
  if (formula.op !== 'call') return false;
  const { inner, action, parameters } = formula.definition;
  return inner ? parameters.length > 0 : action !== undefined;
}

/** The text of why a definition holds for some arguments. Its function is written where it is first used. */
function sceneOf(w: Writer, { definition, arguments: operands }: Formula<'call'>): string {
  const { forms, start } = w.inner.get(definition) ?? { forms: w.known, start: w.top };
  const key = `why ${definition.id}`;
  const name = forms.get(key) ?? w.fresh(`why_${definition.name}`);
  if (!forms.has(key)) {
    forms.set(key, name);
    // Only behind this is it known which parameters stand under a prime.
    w.facts.readsOf(definition);
    const parameters = bindParameters(w, definition).map(({ text }) => text);
    const values = definition.parameters.filter(({ arity }) => arity === 0);
    const body = w.body((inner) => sceneText(inner, bindingsOf(values, definition.body), definition.body));
    start.push(`function ${name}(${parameters.join(', ')}) {`, ...body, '}');
  }
  return `${name}(${argumentsOf(w, definition, operands).join(', ')})`;
}

/** A bound name that is shown with a conjunct, and the formula for its value. */
export type Binding = readonly [name: string, value: Formula];

function bindingsOf(locals: readonly Local[], { span }: Formula): readonly Binding[] {
  return locals.map((local) => [local.name, localUse(local, span)]);
}

/** The same as {@link whyText}, with names that are bound for the formula. */
export function sceneText(w: Writer, bindings: readonly Binding[], body: Formula): string {
  const names = bindings.map(([name, value]) => listOf([JSON.stringify(name), w.later(value)]));
  return w.function(['context'], (inner) =>
    inner.run('explainScene', 'context', listOf(names), whyText(inner, body)),
  );
}

/** Looks at an action with nothing in the place of the next state. */
function guardsText(w: Writer, action: Formula): string {
  const next = listOf(w.state('p'));
  return w.function(['context'], (inner) => {
    inner.push(`const after = ${next};`, `${next} = N;`);
    inner.block('try', () =>
      inner.push(`return ${inner.run('explain', whyText(inner, action), 'context')};`),
    );
    inner.block('finally', () => inner.push(`${next} = after;`));
    return undefined;
  });
}

/** Comparisons, whose sides tell why they are false. */
const comparisons: ReadonlySet<string> = new Set([
  '=',
  '#',
  '<',
  '>',
  '<=',
  '>=',
  '\\in',
  '\\notin',
  '\\subseteq',
]);

/** The sides of a comparison, and for UNCHANGED whether each component is so. */
function detailsOf({ lowering }: Writer, formula: Formula): readonly Formula[] {
  if (formula.op === 'builtin' && comparisons.has(formula.name)) return formula.arguments;
  if (formula.op !== 'unchanged') return [];
  return componentsOf(formula.of, lowering).map((of) => ({ op: 'unchanged', of, span: of.span }));
}
