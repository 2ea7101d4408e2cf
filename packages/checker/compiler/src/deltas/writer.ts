import { operandsOf } from '../codegen/caching.js';
import { elementFunction, elementsCode, isLazyFunction } from '../codegen/collections.js';
import { declareLocal } from '../codegen/definitions.js';
import { createWriter } from '../codegen/formula.js';
import { expandFunctionType } from '../codegen/memo.js';
import { arrayCode, asBoolean, asConcrete, CodeWriter, type Render } from '../codegen/writer.js';
import { builtin, type Formula, type FormulaBound, localUse, newLocal, splitBounds } from '../ir/formula.js';
import { libraryOperatorOf } from '../ir/library-operators.js';
import type { Lowered } from '../ir/model.js';

type Write = CodeWriter['write'];

const defer: CodeWriter['defer'] = (w, thunk, formula) =>
  `${w.import('subformulas')}.defer(${thunk}, ${formula && capturesCode(w, formula)})`;

/** The plain code generator, except that loops and subformulas become closures, which `Subformulas` can keep. */
export function createDeltaWriter({ lowering, variables, texts }: Lowered): CodeWriter {
  const input = { lowering, variables, texts, sets: new Set<number>(), memo: false };
  const { write: writePlain } = createWriter(input);
  const writeWhole: Write = (w, formula, render) =>
    writeSpecial(w, formula, writePlain) ?? writePlain(w, formula, render);
  return new CodeWriter({ ...input, defer }, (w, formula, render) => {
    if (w.analysis.isConstant(formula)) return writePlain(w, formula, render);
    const captures = isPart(w, formula) ? capturesCode(w, formula) : undefined;
    if (captures === undefined) return writeWhole(w, formula, render);
    const body = w.body((inner) => writeWhole(inner, formula, render));
    const code = `${w.import('subformulas')}.part(${captures}, () => {\n${body.join('\n')}\n})`;
    // The plain code runs statements even if their expression is skipped, and they may fail.
    return body.length > 1 ? w.temporary(code) : code;
  });
}

/**
 * The body of a loop is never a part, because the loop gives it a tree. That of a definition always is, so that all
 * calls share its trees.
 */
const bodies = new WeakMap<Formula, 'loop' | 'definition'>();

/** Whether a formula is likely to have far fewer values than the cells that it reads. */
function isPart({ analysis }: CodeWriter, formula: Formula): boolean {
  const readsState = (part: Formula): boolean =>
    analysis.reads(part).now.size + analysis.reads(part).next.size > 0;
  if (!readsState(formula) || formula.op === 'variable') return false;
  if (formula.op === 'call') bodies.set(formula.definition.body, 'definition');
  if (bodies.has(formula)) return bodies.get(formula) === 'definition';
  if (formula.op === 'call') return formula.arguments.some(readsState);
  // `x' = [x EXCEPT …]` is a single query already.
  if (formula.op === 'builtin' && formula.name === '=' && formula.arguments[0]?.op === 'prime') return false;
  if (formula.op === 'apply') return formula.function.op === 'apply';
  if (formula.op === 'builtin' && ['~', 'Len', 'Cardinality'].includes(formula.name))
    return formula.name !== '~';
  return formula.op === 'choose' || (formula.op !== 'let' && analysis.isBoolean(formula));
}

const isAssigned = (prefix: string | undefined): boolean => prefix !== 'x' && prefix !== 'p';

function capturesCode(w: CodeWriter, formula: Formula): string | undefined {
  const { now, next } = w.analysis.reads(formula);
  if ((now.size > 0 && isAssigned(w.states.now)) || (next.size > 0 && isAssigned(w.states.next)))
    return undefined;
  const operands = operandsOf(w, formula);
  return operands && arrayCode([String(w.lowering.nextId()), ...operands]);
}

function writeSpecial(w: CodeWriter, formula: Formula, writePlain: Write): string | undefined {
  if (formula.op === 'exists' || formula.op === 'forall') return writeQuantifier(w, formula);
  if (formula.op === 'filter') return loopCode(w, 'filter', formula.bound, formula);
  if (formula.op === 'choose') return w.temporary(loopCode(w, 'choose', formula.bound, formula));
  if (formula.op === 'map' && splitBounds(formula.bounds).length === 1)
    return w.temporary(loopCode(w, 'map', formula.bounds[0] as FormulaBound, formula, asConcrete));
  if (formula.op === 'call') return writeBagOperator(w, formula, writePlain);
  if (formula.op === 'function') return writeRestriction(w, formula, writePlain);
  const byElement = formula.op === 'builtin' ? typeTestByElement(w, formula) : undefined;
  return byElement && `(${w.thunk(byElement)})()`;
}

function loopCode(
  w: CodeWriter,
  method: string,
  bound: FormulaBound,
  { body, span }: Pick<Formula<'filter'>, 'body' | 'span'>,
  render: Render = asBoolean,
): string {
  const set = w.value(bound.set);
  const captures = capturesCode(w, { op: 'lambda', parameters: bound.locals, body, span });
  bodies.set(body, 'loop');
  const closure = elementFunction(w, [bound], (inner) => render(inner, body));
  return `${w.import('subformulas')}.${method}(${set}, ${captures}, ${closure}, ${w.span(span)})`;
}

/** The last name varies slowest. The sets of the others are evaluated even if its own is empty. */
function writeQuantifier(w: CodeWriter, formula: Formula<'exists' | 'forall'>): string {
  const bounds = splitBounds(formula.bounds);
  const last = bounds.at(-1) as FormulaBound;
  for (const { set } of formula.bounds.slice(0, -1))
    w.push(
      `${w.analysis.isConstant(set) ? elementsCode(w, set) : w.call('requireIterable', w.value(set), set.span)};`,
    );
  const body = bounds.length > 1 ? { ...formula, bounds: bounds.slice(0, -1) } : formula.body;
  const sign = formula.op === 'forall' ? '!' : '';
  const render: Render = (inner, test) => `${sign}(${inner.boolean(test)})`;
  return w.temporary(sign + loopCode(w, 'exists', last, { body, span: formula.span }, render));
}

/** Evaluates a formula once, and returns a name for its value. */
function named(w: CodeWriter, formula: Formula): Formula {
  const local = newLocal(w.lowering, 'operand');
  const code = w.value(formula);
  w.push(`const ${declareLocal(w, local)} = ${code};`);
  return localUse(local, formula.span);
}

function writeBagOperator(w: CodeWriter, formula: Formula<'call'>, writePlain: Write): string | undefined {
  const shortcut = libraryOperatorOf(formula.definition);
  if (shortcut === undefined || shortcut === 'Max' || shortcut === 'Min') return undefined;
  const body = w.body((inner) => {
    const operands = formula.arguments.map((operand) => named(inner, operand));
    const original = writePlain(inner, { ...formula, arguments: operands }, asConcrete);
    return `${inner.call(shortcut, ...operands.map((operand) => inner.value(operand)))} ?? ${original}`;
  });
  return `(() => {\n${body.join('\n')}\n})()`;
}

/** `[x \in S |-> f[x]]`, which is how specifications remove a message from a function. */
function writeRestriction(
  w: CodeWriter,
  formula: Formula<'function'>,
  writePlain: Write,
): string | undefined {
  const { body } = formula;
  const [bound, second] = splitBounds(formula.bounds) as [FormulaBound, FormulaBound?];
  if (second !== undefined || bound.tuple || body.op !== 'apply' || isLazyFunction(w, formula))
    return undefined;
  const { function: f, argument } = body;
  if (argument.op !== 'local' || argument.local !== bound.locals[0]) return undefined;
  if (w.analysis.free(f).has(argument.local)) return undefined;
  const set = named(w, bound.set);
  const original = w.thunk({ ...formula, bounds: [{ ...bound, set }] }, (inner, same) =>
    writePlain(inner, same, asConcrete),
  );
  const isEvaluated =
    f.op === 'variable' || (f.op === 'local' && w.analysis.strictDependencies(bound.set).has(f.local));
  return w.temporary(
    `${w.call('restrict', w.value(set), w.thunk(f), String(isEvaluated))} ?? (${original})()`,
  );
}

/** `s \subseteq T`, `s \in SUBSET T` and `f \in [S -> T]` as quantifiers, for a variable and a constant type. */
function typeTestByElement(w: CodeWriter, formula: Formula<'builtin'>): Formula | undefined {
  const { name, span } = formula;
  const [left, type] = formula.arguments as [Formula, Formula];
  if ((name !== '\\in' && name !== '\\subseteq') || !w.analysis.isConstant(type)) return undefined;
  const subject = left.op === 'builtin' && left.name === 'DOMAIN' ? left.arguments[0] : left;
  if (subject?.op !== 'variable') return undefined;
  // The type is evaluated even if there is no element to test.
  const isSet = builtin('\\subseteq', [{ op: 'set', elements: [], span }, type], span);
  const byArgument = expandFunctionType(w, formula);
  if (byArgument !== undefined) return { op: 'and', items: [isSet, ...byArgument], span };
  const isPowerset = type.op === 'builtin' && type.name === 'SUBSET';
  const elementType = name === '\\subseteq' ? type : isPowerset ? type.arguments[0] : undefined;
  if (elementType === undefined) return undefined;
  const element = newLocal(w.lowering, 'element');
  const body = builtin('\\in', [localUse(element, span), elementType], span);
  const bounds = [{ locals: [element], tuple: false, set: left, span }];
  return { op: 'and', items: [isSet, { op: 'forall', bounds, body, span }], span };
}
