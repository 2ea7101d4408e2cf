import { hashOfKey } from '@synod/tla/internal';
import { withoutOperatorArguments } from '../incremental/inline.js';
import {
  call,
  type Definition,
  type Formula,
  type FormulaBound,
  type Local,
  localUse,
  newLocal,
} from '../ir/formula.js';
import { libraryOperatorOf } from '../ir/library-operators.js';
import { readsTlcGet } from '../lower/tlc-get.js';
import { unsupportedAt } from '../parse/errors.js';
import { maxKeys } from '../values/result-cache.js';
import { cachedByParameters, constantBody, evaluatedOnce, isExpensive } from './caching.js';
import {
  asConcrete,
  type Body,
  type CodeWriter,
  type LetDefinition,
  type Lines,
  type LocalVariable,
  type Render,
  topLevelStates,
} from './writer.js';

export function writeLocal(w: CodeWriter, { local }: Formula<'local'>): string {
  const { name, mayBeThunk } = localCode(w, local);
  return mayBeThunk ? `(typeof ${name} === 'function' ? ${name}() : ${name})` : name;
}

function localCode(w: CodeWriter, local: Local): LocalVariable {
  const { name, mayBeThunk, primed } = w.locals.get(local) as LocalVariable;
  return { name: primed?.now === w.states.now ? primed.name : name, mayBeThunk };
}

/** `F(a)`, where the parameter F is a JavaScript function. */
export function writeOperatorUse(w: CodeWriter, { local, arguments: operands }: Formula<'operator'>): string {
  return `${localCode(w, local).name}(${operands.map((operand) => lazyArgumentCode(w, operand)).join(', ')})`;
}

export function writeCall(w: CodeWriter, formula: Formula<'call'>): string {
  const specialized = w.isIncremental ? withoutOperatorArguments(formula, w.lowering) : undefined;
  if (specialized !== undefined) return w.value(specialized);
  const { definition, arguments: operands } = formula;
  const { body, parameters, inner } = definition;
  if (inner) {
    const text = letDefinitionCode(w, definition);
    return parameters.length === 0 ? text : `${text}(${argumentsCode(w, definition, operands).join(', ')})`;
  }
  if (parameters.length === 0 && (body.op === 'constant' || body.op === 'variable')) return w.value(body);
  // `variableArguments` runs the analysis that finds the primed parameters, so it must precede `argumentsCode`.
  const variables = variableArguments(w, definition);
  const codes = argumentsCode(w, definition, operands);
  return `${definitionFunction(w, definition)}(${[...codes, ...variables].join(', ')})`;
}

function variableArguments(w: CodeWriter, definition: Definition): readonly string[] {
  const { now, next } = w.analysis.readsOf(definition);
  return [
    ...Array.from(now, (index) => w.states.now + index),
    ...Array.from(next, (index) => `${w.states.next}${index}`),
  ];
}

/** A call of a definition that takes its arguments from the array `v` of the generated code. */
export function callWithArrayArguments(w: CodeWriter, definition: Definition): Formula<'call'> {
  const { span } = definition.body;
  const operands = definition.parameters.map((parameter, index) => {
    const local = newLocal(w.lowering, parameter.name);
    w.locals.set(local, { name: `v[${index}]`, mayBeThunk: false });
    return localUse(local, span);
  });
  return call(definition, span, operands);
}

/** The code of a call's arguments. An argument whose parameter is primed is passed twice, once for each state. */
export function argumentsCode(
  w: CodeWriter,
  definition: Definition,
  operands: readonly Formula[],
): readonly string[] {
  return operands.flatMap((operand, index) => {
    const parameter = definition.parameters[index] as Local;
    if (operand.op === 'lambda') {
      const writers = w.analysis.isPrimed(parameter)
        ? [w, w.states.next === undefined ? w : w.primed()]
        : [w];
      return writers.map((writer) => writeLambda(writer, operand));
    }
    const text = w.analysis.isStrict(definition, parameter) ? w.value(operand) : lazyArgumentCode(w, operand);
    if (!w.analysis.isPrimed(parameter)) return [text];
    if (w.states.next === undefined) return [text, text];
    if (!readsTlcLevel(w, operand)) return [text, lazyArgumentCode(w.primed(), operand)];
    return [text, lazyArgumentCode(w, { op: 'prime', of: operand, span: operand.span })];
  });
}

/** Writes `formula'`. `TLCGet("level")` is not a variable, so a run-time flag marks it as primed. */
export function writePrimed(w: CodeWriter, formula: Formula, render: Render): string {
  if (!readsTlcLevel(w, formula)) return render(w.primed(), formula);
  return w.call('atNextLevel', w.primed().thunk(formula, render), formula.span);
}

function readsTlcLevel({ analysis }: CodeWriter, formula: Formula): boolean {
  return analysis.hasEffects(formula) && readsTlcGet(formula, 'level');
}

/**
 * An argument passed by name. It is evaluated eagerly if that is cheap and cannot fail, and passed as a thunk otherwise.
 */
export function lazyArgumentCode(w: CodeWriter, formula: Formula): string {
  if (formula.op === 'local') return localCode(w, formula.local).name;
  if (isTrivial(formula)) return w.value(formula);
  const thunk = w.thunk(formula);
  return w.defer?.(w, thunk, formula) ?? w.call('lazily', thunk);
}

function isTrivial(formula: Formula): boolean {
  if (formula.op === 'tuple') return formula.elements.every(isTrivial);
  return formula.op === 'constant' || formula.op === 'variable';
}

/** An operator passed as an argument. @param render the form of its result */
export function writeLambda(w: CodeWriter, lambda: Formula<'lambda'>, render: Render = asConcrete): string {
  const { parameters, body, span } = lambda;
  if (parameters.some((local) => w.analysis.isPrimed(local)))
    throw unsupportedAt('an operator argument that primes its parameter', span);
  const names = parameters.map((local) => declareLocal(w, local, true));
  return w.function(names, (inner) => render(inner, body));
}

/** Allocates a JavaScript variable for a local. */
export function declareLocal(w: CodeWriter, local: Local, mayBeThunk: boolean = false): string {
  const text = w.fresh(local.name);
  w.locals.set(local, { name: text, mayBeThunk });
  return text;
}

/** Binds the name or the tuple pattern of a bound to an element. */
export function bindElement(w: CodeWriter, { locals, tuple, span }: FormulaBound, element: string): void {
  if (w.followsTraces) w.push(`${w.call('recordOperations', '1')};`);
  const items = tuple && w.temporary(w.call('elementsOfTuple', element, String(locals.length), span));
  for (const [index, local] of locals.entries())
    w.push(`const ${declareLocal(w, local)} = ${items === false ? element : `${items}[${index}]`};`);
}

/** Allocates the parameters of a definition's function, in calling order. */
export function bindParameters(w: CodeWriter, definition: Definition): readonly LocalVariable[] {
  return definition.parameters.flatMap((local) => {
    const mayBeThunk = local.arity === 0 && !w.analysis.isStrict(definition, local);
    const name = declareLocal(w, local, mayBeThunk);
    if (!w.analysis.isPrimed(local)) return [{ name, mayBeThunk }];
    const primed = w.fresh(`${local.name}_next`);
    w.locals.set(local, { name, mayBeThunk: true, primed: { name: primed, now: w.states.next ?? '' } });
    return [name, primed].map((variable) => ({ name: variable, mayBeThunk: true }));
  });
}

/** The name of the function for a module-level definition, which is generated on first use. */
function definitionFunction(outer: CodeWriter, definition: Definition): string {
  const existing = outer.emitted.get(definition);
  if (existing !== undefined) return existing;
  const w = outer.with({ states: topLevelStates });
  const name = w.fresh(definition.name);
  w.emitted.set(definition, name);
  if (w.analysis.isRecursive(definition)) w.recursions.set(name, definition.body.span);
  const variables = variableArguments(w, definition);
  const parameters = [...bindParameters(w, definition).map((parameter) => parameter.name), ...variables];
  const write = (inner: CodeWriter): string => writeDefinitionBody(inner, definition);
  const cached = (): Body =>
    parameters.length === 0 ? constantBody(w, definition.body, write) : cachedByParameters(parameters, write);
  const body = w.body(shouldCache(w, definition, parameters.length) ? cached() : write);
  w.topLevel.push(`function ${name}(${parameters.join(', ')}) {`, ...body, '}');
  return name;
}

/**
 * A model-checking run compiles the specification several times: for the search, the counterexample, ALIAS and
 * POSTCONDITION. A constant definition that uses randomness is seeded with its name, so that it has the same value in
 * every compilation.
 */
function writeDefinitionBody(w: CodeWriter, definition: Definition): string {
  const { name, body } = definition;
  const shortcut = shortcutCode(w, definition);
  if (shortcut !== undefined) {
    const result = w.temporary(shortcut);
    w.push(`if (${result} !== undefined) return ${result};`);
  }
  if (!w.analysis.isEvaluatedOnce(definition) || !w.analysis.hasEffects(body))
    return countedBody(w, definition);
  return w.call('withSeed', String(hashOfKey(name)), w.thunk(body));
}

/** The code yields undefined where it does not apply, so all errors are those of the definition. */
function shortcutCode(w: CodeWriter, definition: Definition): string | undefined {
  const operator = w.memo ? libraryOperatorOf(definition) : undefined;
  const { parameters, body } = definition;
  const operand = (index: number): Formula => localUse(parameters[index] as Local, body.span);
  if (operator === 'Max' || operator === 'Min')
    return w.call('extremeOfAny', w.value(operand(0)), String(operator === 'Max'), body.span);
  if (!w.isIncremental || (operator !== 'addCopies' && operator !== 'removeCopies')) return undefined;
  const sign = operator === 'addCopies' ? '1' : '-1';
  return w.call('treeWithCopies', w.value(operand(0)), w.thunk(operand(1)), sign, body.span);
}

function countedBody(w: CodeWriter, definition: Definition): string {
  if (w.followsTraces && w.analysis.isRecursive(definition)) w.push(`${w.call('recordOperations')};`);
  return w.value(definition.body);
}

export function writeLet(w: CodeWriter, { definitions, body }: Formula<'let'>, render: Render): string {
  return withDefinitions(w, definitions, (inner) => render(inner, body));
}

/**
 * Writes code with LET definitions in scope.
 *
 * @param assigned the state that the generated code assigns to, identified by the prefix of its JavaScript variables
 */
export function withDefinitions<Result>(
  w: CodeWriter,
  definitions: readonly Definition[],
  write: (inner: CodeWriter) => Result,
  assigned?: string,
): Result {
  const declarations: Lines = [];
  for (const definition of definitions)
    w.letDefinitions.set(definition, { variants: new Map(), declarations, assigned });
  const inner = w.with({});
  const result = write(inner);
  w.push(...declarations, ...inner.out);
  return result;
}

/**
 * The code that refers to a LET definition, evaluated in the writer's current and next states. It is a value, or a
 * function if the definition has parameters.
 */
function letDefinitionCode(w: CodeWriter, definition: Definition): string {
  const entry = w.letDefinitions.get(definition) as LetDefinition;
  const { variants, declarations } = entry;
  const { body, parameters } = definition;
  const key = `${w.states.now} ${w.states.next}`;
  const existing = variants.get(key);
  if (existing !== undefined) return existing;
  const isValue = parameters.length === 0;
  if (isValue && ['constant', 'variable', 'local'].includes(body.op)) return w.value(body);
  const name = w.fresh(definition.name);
  const use = isValue ? `${name}()` : name;
  // Registered before the body is written, so that recursive calls find it.
  variants.set(key, use);
  if (w.analysis.isRecursive(definition)) w.recursions.set(name, body.span);
  const write = (inner: CodeWriter): string => countedBody(inner, definition);
  const names = bindParameters(w, definition).map((parameter) => parameter.name);
  const isStable = isValue && !mayChange(w, definition, entry);
  const code =
    isStable && w.defer !== undefined
      ? w.defer(w, w.function([], write))
      : w.function(names, isStable ? evaluatedOnce(w, declarations, write) : write);
  declarations.push(`const ${name} = ${code};`);
  return use;
}

/** Whether a LET definition reads variables that are reassigned while it is in scope. */
function mayChange(w: CodeWriter, definition: Definition, { assigned }: LetDefinition): boolean {
  const { now, next } = w.analysis.readsOf(definition);
  // The intermediate state of `A \cdot B` is reassigned too.
  const isReassigned = (state: string | undefined): boolean =>
    state !== undefined && (state === assigned || state.startsWith('between'));
  return (isReassigned(w.states.now) && now.size > 0) || (isReassigned(w.states.next) && next.size > 0);
}

/** Whether to cache a definition's results. It pays off if they are expensive to recompute and depend on few values. */
function shouldCache({ analysis, memo }: CodeWriter, definition: Definition, keyCount: number): boolean {
  const { parameters, body } = definition;
  if (analysis.isEvaluatedOnce(definition)) return true;
  if (!memo || analysis.hasEffects(body) || keyCount > maxKeys || parameters.some(({ arity }) => arity > 0))
    return false;
  return keyCount === 0 || isExpensive(body);
}
