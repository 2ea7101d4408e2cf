import type { Formula } from '../formula/formula.js';
import { builtin } from '../formula/formula.js';
import { checkComposition } from '../formula/instance-variables.js';
import { sameComponents } from '../formula/place.js';
import { unsupportedAt } from '../parse/syntax.js';
import { operations } from '../values/builtins.js';
import {
  writeApply,
  writeChoose,
  writeExcept,
  writeFilter,
  writeFunction,
  writeListing,
  writeParts,
  writeQuantifier,
  writeRecord,
} from './collections.js';
import {
  kept,
  writeCall,
  writeLambda,
  writeLet,
  writeLocal,
  writeOperatorUse,
  writePrimed,
} from './definition-code.js';
import { inlinedForEnabled, writeInstanceVariable, writeModuleEnabled } from './enabled-code.js';
import { writeCompose } from './plan-code.js';
import { type Ask, itself, type Specification, storedOf, truthOf, valueOf, Writer } from './writer.js';

export function newWriter(specification: Specification): Writer {
  return new Writer(specification, (w, formula, ask) =>
    ask === valueOf && isWorthHoisting(w, formula) ? hoist(w, formula) : write(w, formula, ask),
  );
}

type Write<Kind> = (w: Writer, formula: Kind, ask: Ask) => string;

const refuse: Write<Formula> = (_, { span }) => {
  throw unsupportedAt(`\`${span.text}\` in this place`, span);
};

/** How each kind of formula is written: IF, CASE, LET and a prime as it is asked for, all else as a value. */
const writers: { readonly [Op in Formula['op']]: Write<Formula<Op>> } = {
  constant: (w, { value }) => w.constant(value),
  variable: (w, { index }) => `${w.at.now}${index}`,
  instanceVariable: writeInstanceVariable,
  local: writeLocal,
  operator: writeOperatorUse,
  call: (w, formula) => {
    const inlined = inlinedForEnabled(w, formula);
    return inlined === undefined ? writeCall(w, formula) : w.value(inlined);
  },
  builtin: writeBuiltin,
  and: writeJunction,
  or: writeJunction,
  forall: writeQuantifier,
  exists: writeQuantifier,
  choose: writeChoose,
  filter: writeFilter,
  map: (w, formula) => w.run('setOf', writeParts(w, formula, storedOf), formula.span),
  function: writeFunction,
  set: writeListing,
  tuple: writeListing,
  product: writeListing,
  functionSet: (w, { domain, range, span }) => w.run('functionSet', w.value(domain), w.value(range), span),
  record: writeRecord,
  recordSet: writeRecord,
  apply: writeApply,
  except: writeExcept,
  if: writeIf,
  case: writeCase,
  let: writeLet,
  prime: (w, { of }, ask) => writePrimed(w, of, ask),
  unchanged: (w, formula) => writeJunction(w, sameComponents(formula, w.lowering)),
  enabled: writeModuleEnabled,
  compose: (w, formula) => {
    checkComposition(formula, w.lowering);
    return writeCompose(w, formula);
  },
  lambda: refuse,
  always: refuse,
  eventually: refuse,
  fair: refuse,
};

function write(w: Writer, formula: Formula, ask: Ask): string {
  return (writers[formula.op] as Write<Formula>)(w, formula, ask);
}

const simple: ReadonlySet<string> = new Set('constant variable local and or if apply lambda'.split(' '));
const cheap: ReadonlySet<string> = new Set('= # < > <= >= + - -. ~ => <=>'.split(' '));

/** Whether a formula has the same value always, and is not as quickly evaluated as that is looked up. */
function isWorthHoisting({ facts }: Writer, formula: Formula): boolean {
  if (simple.has(formula.op) || (formula.op === 'builtin' && cheap.has(formula.name))) return false;
  // A definition without parameters keeps its value itself.
  if (formula.op === 'call' && (formula.arguments.length === 0 || formula.definition.inner)) return false;
  return facts.isFixed(formula);
}

/** Evaluated where it is first needed, and never again. */
function hoist(w: Writer, formula: Formula): string {
  const known = w.known.get(formula) ?? w.fresh('constant');
  if (!w.known.has(formula)) {
    w.known.set(formula, known);
    const body = w.with({ at: itself }).body(kept(w, w.top, [], (inner) => write(inner, formula, valueOf)));
    w.top.push(`function ${known}() {`, ...body, '}');
  }
  return `${known}()`;
}

/** `/\` and `\/`: goes from left to right, until it is decided. */
function writeJunction(w: Writer, { op, items }: Formula<'and' | 'or'>): string {
  const isAnd = op === 'and';
  const [first, ...others] = items;
  if (first === undefined) return String(isAnd);
  let texts = [w.truth(first)];
  const together = (): string =>
    texts.length === 1 ? texts.join() : `(${texts.join(isAnd ? ' && ' : ' || ')})`;
  for (const item of others) {
    const inner = w.with({});
    const text = inner.truth(item);
    if (inner.out.length === 0) texts.push(text);
    else {
      const result = w.fresh('b');
      w.push(`let ${result} = ${together()};`);
      w.push(`if (${isAnd ? '' : '!'}${result}) {`, ...inner.out, `${result} = ${text};`, '}');
      texts = [result];
    }
  }
  return together();
}

/** IF, giving what is asked of its branches. The statements of a branch are executed only if it is taken. */
export function writeIf(w: Writer, { condition, consequent, alternative }: Formula<'if'>, ask: Ask): string {
  const test = w.truth(condition);
  const [before, after] = [w.with({}), w.with({})];
  const [first, second] = [ask(before, consequent), ask(after, alternative)];
  if (before.out.length + after.out.length === 0) return `(${test} ? ${first} : ${second})`;
  const result = w.fresh('t');
  w.push(`let ${result};`, `if (${test}) {`, ...before.out, `${result} = ${first};`);
  w.push('} else {', ...after.out, `${result} = ${second};`, '}');
  return result;
}

/** CASE is IF with another CASE as its alternative. */
export function writeCase(w: Writer, formula: Formula<'case'>, ask: Ask): string {
  const { span, other } = formula;
  const [arm, ...arms] = formula.arms;
  if (arm === undefined)
    return w.run('fail', span, `'no condition of the CASE is TRUE, and it has no OTHER'`);
  const alternative = arms.length === 0 && other !== undefined ? other : { ...formula, arms };
  return writeIf(w, { op: 'if', condition: arm.condition, consequent: arm.value, alternative, span }, ask);
}

function writeBuiltin(w: Writer, formula: Formula<'builtin'>): string {
  const { name, span } = formula;
  const [first, second] = formula.arguments as [Formula, Formula];
  switch (name) {
    case '~':
      return `!${w.truth(first)}`;
    case '=>':
      return writeJunction(w, { op: 'or', items: [builtin('~', [first], span), second], span });
    case '<=>':
      return `(${w.truth(first)} === ${w.truth(second)})`;
    case '=':
      return w.run('equal', w.value(first), w.value(second), span);
    case '#':
      return `!${w.run('equal', w.value(first), w.value(second), span)}`;
    case '\\in':
      return writeIn(w, formula, first, second);
    case '\\notin':
      return `!${writeIn(w, formula, first, second)}`;
    case '\\cup':
      if (second.op !== 'set' || second.elements.length !== 1) break;
      return w.run('include', w.value(first), w.stored(second.elements[0] as Formula), span);
    case 'UNION':
      if (first.op !== 'set' && first.op !== 'map') break;
      return w.run('unionOfParts', writeParts(w, first), span);
    default:
  }
  const operands = formula.arguments.map((argument) => {
    if (argument.op === 'lambda')
      return writeLambda(w, argument, operations.get(name)?.tests === true ? truthOf : storedOf);
    return writing.has(name) ? asWritten(w, argument) : w.value(argument);
  });
  return w.run(`run[${JSON.stringify(name)}]`, ...operands, span);
}

/** The operators that write their arguments: TLC writes an interval as one, also by the name of a definition. */
const writing: ReadonlySet<string> = new Set(['ToString', 'PrintT', 'Print']);

function asWritten(w: Writer, formula: Formula): string {
  let what = formula;
  while (what.op === 'call' && what.arguments.length === 0 && !w.facts.isRecursive(what.definition))
    what = what.definition.body;
  if (what.op !== 'builtin' || what.name !== '..') return w.value(formula);
  return w.run('interval', ...what.arguments.map((end) => w.value(end)), formula.span, '0');
}

/** `x \in S`, without making the set where it is written out. */
function writeIn(w: Writer, { span }: Formula<'builtin'>, element: Formula, set: Formula): string {
  const value = w.value(element);
  const isShort = set.op === 'set' && set.elements.length <= 4;
  if (set.op === 'set' && set.elements.length > 0 && (isShort || !w.facts.isFixed(set))) {
    const name = w.named(value, 'x');
    return `(${set.elements.map((each) => w.run('equal', name, w.value(each), span)).join(' || ')})`;
  }
  if (set.op === 'builtin' && set.name === '..')
    return w.run('isBetween', value, ...set.arguments.map((end) => w.value(end)), span);
  return w.run('isIn', value, w.value(set), span);
}
