import { definitionsIn, reachable } from '../formula/facts.js';
import type { Definition, Formula, Local } from '../formula/formula.js';
import { call, localUse, newLocal } from '../formula/formula.js';
import { readsFigure } from '../formula/search-figures.js';
import { unsupportedAt } from '../parse/syntax.js';
import { partsOf } from '../steps/step-plan.js';
import { rows } from '../values/builtins.js';
import {
  type Ask,
  type InnerText,
  itself,
  type Lines,
  type LocalText,
  storedOf,
  type Writer,
} from './writer.js';

export function writeLocal(w: Writer, { local }: Formula<'local'>): string {
  const { text, later } = textOf(w, local);
  return later ? `(typeof ${text} === 'function' ? ${text}() : ${text})` : text;
}

function textOf(w: Writer, local: Local): LocalText {
  const { text, later, primed } = w.locals.get(local) as LocalText;
  return { text: primed?.now === w.at.now ? primed.text : text, later };
}

/** `F(a)` where F is a parameter: it is a function of JavaScript. */
export function writeOperatorUse(w: Writer, { local, arguments: operands }: Formula<'operator'>): string {
  return `${textOf(w, local).text}(${operands.map((operand) => argumentText(w, operand)).join(', ')})`;
}

export function writeCall(w: Writer, { definition, arguments: operands }: Formula<'call'>): string {
  const { body, parameters, inner } = definition;
  if (inner) {
    const text = innerText(w, definition);
    return parameters.length === 0 ? text : `${text}(${argumentsOf(w, definition, operands).join(', ')})`;
  }
  if (parameters.length === 0 && (body.op === 'constant' || body.op === 'variable')) return w.value(body);
  // Only behind this is it known which parameters stand under a prime.
  const variables = variablesOf(w, definition);
  const texts = argumentsOf(w, definition, operands);
  return `${functionOf(w, definition)}(${[...texts, ...variables].join(', ')})`;
}

function variablesOf(w: Writer, definition: Definition): readonly string[] {
  const { now, next } = w.facts.readsOf(definition);
  return [
    ...Array.from(now, (index) => w.at.now + index),
    ...Array.from(next, (index) => `${w.at.next}${index}`),
  ];
}

/** A use of a definition for which a list `v` has the arguments. */
export function useOfValues(w: Writer, definition: Definition): Formula<'call'> {
  const { span } = definition.body;
  const operands = definition.parameters.map((parameter, index) => {
    const local = newLocal(w.lowering, parameter.name);
    w.locals.set(local, { text: `v[${index}]`, later: false });
    return localUse(local, span);
  });
  return call(definition, span, operands);
}

/** The texts of arguments. One whose parameter stands under a prime is passed twice. */
export function argumentsOf(
  w: Writer,
  definition: Definition,
  operands: readonly Formula[],
): readonly string[] {
  return operands.flatMap((operand, index) => {
    const parameter = definition.parameters[index] as Local;
    if (operand.op === 'lambda') return [writeLambda(w, operand)];
    const text = w.facts.isStrict(definition, parameter) ? w.value(operand) : argumentText(w, operand);
    if (!w.facts.isPrimed(parameter)) return [text];
    if (w.at.next === undefined) return [text, text];
    if (!readsLevel(w, operand)) return [text, argumentText(w.primed(), operand)];
    return [text, argumentText(w, { op: 'prime', of: operand, span: operand.span })];
  });
}

/** Writes `formula'`. The level is not a variable, so a formula that reads it is told at run time that it is primed. */
export function writePrimed(w: Writer, formula: Formula, ask: Ask): string {
  if (!readsLevel(w, formula)) return ask(w.primed(), formula);
  return w.run('atNextLevel', w.primed().later(formula, ask), formula.span);
}

function readsLevel({ facts }: Writer, formula: Formula): boolean {
  return facts.hasEffects(formula) && readsFigure(formula, 'level');
}

/** An argument that may not be evaluated: what costs nothing and cannot fail is, of the rest a function is passed. */
export function argumentText(w: Writer, formula: Formula): string {
  if (formula.op === 'local') return textOf(w, formula.local).text;
  if (isHarmless(formula)) return w.value(formula);
  return w.run('lazily', w.later(formula));
}

function isHarmless(formula: Formula): boolean {
  if (formula.op === 'tuple') return formula.elements.every(isHarmless);
  return formula.op === 'constant' || formula.op === 'variable';
}

/** An operator that is passed to another one. @param ask what it must give */
export function writeLambda(w: Writer, lambda: Formula<'lambda'>, ask: Ask = storedOf): string {
  const { parameters, body, span } = lambda;
  if (parameters.some((local) => w.facts.isPrimed(local)))
    throw unsupportedAt('an operator as an argument that primes its parameter', span);
  const names = parameters.map((local) => bind(w, local, true));
  return w.function(names, (inner) => ask(inner, body));
}

/** Gives a local a name of JavaScript. */
export function bind(w: Writer, local: Local, later: boolean = false): string {
  const text = w.fresh(local.name);
  w.locals.set(local, { text, later });
  return text;
}

/** The parameters of a definition's function, in the order in which they are passed, and whether they may be functions. */
export function bindParameters(w: Writer, definition: Definition): readonly LocalText[] {
  return definition.parameters.flatMap((local) => {
    const later = local.arity === 0 && !w.facts.isStrict(definition, local);
    const text = bind(w, local, later);
    if (local.arity > 0 || !w.facts.isPrimed(local)) return [{ text, later }];
    const primed = w.fresh(`${local.name}_next`);
    w.locals.set(local, { text, later: true, primed: { text: primed, now: w.at.next ?? '' } });
    return [text, primed].map((each) => ({ text: each, later: true }));
  });
}

/** The function of a definition at the top of a module, written where it is first used. */
function functionOf(outer: Writer, definition: Definition): string {
  const known = outer.known.get(definition);
  if (known !== undefined) return known;
  const w = outer.with({ at: itself });
  const name = w.fresh(definition.name);
  w.known.set(definition, name);
  if (w.facts.isRecursive(definition)) w.recursions.set(name, definition.body.span);
  const variables = variablesOf(w, definition);
  const parameters = [...bindParameters(w, definition), ...variables.map((text) => ({ text, later: false }))];
  const write = (inner: Writer): string => inner.value(definition.body);
  const body = w.body(isKept(w, definition, parameters.length) ? kept(w, w.top, parameters, write) : write);
  w.top.push(`function ${name}(${parameters.map(({ text }) => text).join(', ')}) {`, ...body, '}');
  return name;
}

export function writeLet(w: Writer, { definitions, body }: Formula<'let'>, ask: Ask): string {
  return withDefinitions(w, definitions, (inner) => ask(inner, body));
}

/** Brings definitions into scope of what is written. @param assigned the beginning of the names of variables that get their values there */
export function withDefinitions<Result>(
  w: Writer,
  definitions: readonly Definition[],
  write: (inner: Writer) => Result,
  assigned?: string,
): Result {
  const start: Lines = [];
  for (const definition of definitions) w.inner.set(definition, { forms: new Map(), start, assigned });
  const inner = w.with({});
  const result = write(inner);
  w.push(...start, ...inner.out);
  return result;
}

/** The text by which a definition of a LET is used in some states: a value, or a function if it has parameters. */
function innerText(w: Writer, definition: Definition): string {
  const place = w.inner.get(definition) as InnerText;
  const { forms, start } = place;
  const { body, parameters } = definition;
  const key = `${w.at.now} ${w.at.next}`;
  const known = forms.get(key);
  if (known !== undefined) return known;
  const isValue = parameters.length === 0;
  if (isValue && ['constant', 'variable', 'local'].includes(body.op)) return w.value(body);
  const name = w.fresh(definition.name);
  const use = isValue ? `${name}()` : name;
  // One that uses itself calls this function.
  forms.set(key, use);
  if (w.facts.isRecursive(definition)) w.recursions.set(name, body.span);
  const write = (inner: Writer): string => inner.value(body);
  const names = bindParameters(w, definition).map(({ text }) => text);
  const isSettled = isValue && !mayChange(w, definition, place);
  start.push(`const ${name} = ${w.function(names, isSettled ? kept(w, start, [], write) : write)};`);
  return use;
}

/** Whether a definition of a LET reads variables that get other values while it is in scope. */
function mayChange(w: Writer, definition: Definition, { assigned }: InnerText): boolean {
  const { now, next } = w.facts.readsOf(definition);
  // So do those between the two steps of `A \cdot B`.
  const isPassing = (state: string | undefined): boolean =>
    state !== undefined && (state === assigned || state.startsWith('between'));
  return (isPassing(w.at.now) && now.size > 0) || (isPassing(w.at.next) && next.size > 0);
}

/** As many values as a result may depend on that is kept. */
const most = 6;
const loops: ReadonlySet<string> = new Set('forall exists filter map choose function'.split(' '));

/** Whether the results of a definition are kept: it costs something to find them again, and they depend on few values. */
function isKept({ facts, memo }: Writer, definition: Definition, values: number): boolean {
  const { parameters, body } = definition;
  if (facts.isOnce(definition)) return true;
  if (!memo || facts.hasEffects(body) || values > most || parameters.some(({ arity }) => arity > 0))
    return false;
  return (
    parameters.length === 0 ||
    [definition, ...reachable(definitionsIn(body))].some((one) => hasLoop(one.body))
  );
}

function hasLoop(formula: Formula): boolean {
  return loops.has(formula.op) || partsOf(formula).some(hasLoop);
}

/**
 * Writes the body of a function that keeps its value: for ever, or beside those that it depends on.
 *
 * @param around the lines in which stands what is kept
 * @param parameters with one that is a function, not evaluated yet, nothing is kept
 */
export function kept(
  w: Writer,
  around: Lines,
  parameters: readonly LocalText[],
  write: (inner: Writer) => string,
): (inner: Writer) => string {
  const known = w.fresh('known');
  if (parameters.length === 0) {
    around.push(`let ${known};`);
    return (inner) => {
      inner.push(`if (${known} !== undefined) return ${known};`);
      return `${known} = ${write(inner)}`;
    };
  }
  const names = parameters.map(({ text }) => text);
  const width = names.length + 1;
  around.push(`const ${known} = new Array(${rows * width}).fill(null);`);
  const same = names.map((name, index) => `${known}[slot + ${index}] === ${name}`);
  const open = parameters.filter(({ later }) => later).map(({ text }) => `typeof ${text} === 'function'`);
  return (inner) => {
    const row = `${inner.run('rowOf', ...names)} * ${width}`;
    inner.push(`const slot = ${open.length === 0 ? row : `${open.join(' || ')} ? -1 : ${row}`};`);
    inner.push(`if (${same.join(' && ')}) return ${known}[slot + ${names.length}];`);
    inner.push(`const value = ${write(inner)};`);
    if (open.length > 0) inner.push('if (slot < 0) return value;');
    inner.push(...[...names, 'value'].map((name, index) => `${known}[slot + ${index}] = ${name};`));
    return 'value';
  };
}
