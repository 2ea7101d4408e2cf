import { operations } from '../builtins/table.js';
import { builtin, type Formula } from '../ir/formula.js';
import { cheapConjunctsFirst } from '../ir/hoist-guards.js';
import { checkComposition } from '../ir/instance-variables.js';
import { expandUnchanged } from '../ir/substitute.js';
import { unsupportedAt } from '../parse/errors.js';
import { cachedByOperands, cachedCall, cachedLoop, comparedValueCode, constantBody } from './caching.js';
import {
  isLazyFunction,
  writeApply,
  writeChoose,
  writeElementArray,
  writeEnumeration,
  writeExcept,
  writeFilter,
  writeFunction,
  writeMap,
  writeQuantifier,
  writeRecord,
} from './collections.js';
import {
  writeCall,
  writeLambda,
  writeLet,
  writeLocal,
  writeOperatorUse,
  writePrimed,
} from './definitions.js';
import { inlinedForEnabled, writeEnabledWithInstances, writeInstanceVariable } from './enabled.js';
import { declareSetOperation } from './incremental.js';
import { writeCompose } from './plan.js';
import {
  asBoolean,
  asConcrete,
  asValue,
  type CodegenInput,
  CodeWriter,
  type Render,
  topLevelStates,
} from './writer.js';

export function createWriter(specification: CodegenInput): CodeWriter {
  return new CodeWriter(specification, (w, formula, render) => {
    const work = w.isMetered ? workOf(formula) : undefined;
    // One charge for a whole expression is several times faster than one for each part.
    const inner = work === undefined ? w : w.with({ isMetered: false, out: w.out });
    const code =
      render === asValue && shouldHoist(w, formula) ? hoist(inner, formula) : write(inner, formula, render);
    return w.isMetered ? `(spend(${work ?? 1}), ${code})` : code;
  });
}

/** The work of a formula that is made of built-in operators alone, apart from what they charge for large values. */
function workOf(formula: Formula): number | undefined {
  if (formula.op === 'constant' || formula.op === 'local') return 1;
  if (formula.op !== 'builtin') return undefined;
  const own = cheapOperators.has(formula.name) || formula.name === '*' ? 1 : 6;
  return formula.arguments.reduce((sum, operand) => sum + (workOf(operand) ?? Number.NaN), own) || undefined;
}

type Write<Kind> = (w: CodeWriter, formula: Kind, render: Render) => string;

const unsupported: Write<Formula> = (_, { span }) => {
  throw unsupportedAt(`\`${span.text}\` in this context`, span);
};

/**
 * The code generator for each kind of formula. IF, CASE, LET and prime pass `render` on to their operands; the others
 * yield a value.
 */
const writers: { readonly [Op in Formula['op']]: Write<Formula<Op>> } = {
  // A JSON number beyond 32 bits has another representation, so it would differ from the same literal.
  constant: (w, { value, span }) =>
    typeof value === 'number' && value !== (value | 0)
      ? w.call('overflow', `"${value}"`, span)
      : w.constant(value),
  variable: (w, { index }) => `${w.states.now}${index}`,
  instanceVariable: writeInstanceVariable,
  local: writeLocal,
  operator: writeOperatorUse,
  call: (w, formula) => {
    const inlined = inlinedForEnabled(w, formula);
    return inlined === undefined ? writeCall(w, formula) : w.value(inlined);
  },
  builtin: writeBuiltin,
  and: writeJunction,
  or: writeDisjunction,
  forall: writeQuantifier,
  exists: writeQuantifier,
  choose: (w, formula) =>
    formula.body.op === 'constant' ? writeChoose(w, formula) : cachedLoop(w, formula, writeChoose),
  filter: (w, formula) => cachedLoop(w, formula, writeFilter),
  map: (w, formula) => cachedLoop(w, formula, writeMap),
  function: (w, formula) =>
    isLazyFunction(w, formula) ? writeFunction(w, formula) : cachedLoop(w, formula, writeFunction),
  set: writeEnumeration,
  tuple: writeEnumeration,
  product: writeEnumeration,
  functionSet: (w, formula) =>
    cachedCall(w, formula, 'functionSet', [w.value(formula.domain), w.value(formula.range)]),
  record: writeRecord,
  recordSet: writeRecord,
  apply: writeApply,
  except: writeExcept,
  if: writeIf,
  case: writeCase,
  let: writeLet,
  prime: (w, { of }, render) => writePrimed(w, of, render),
  unchanged: (w, formula) => writeJunction(w, expandUnchanged(formula, w.lowering)),
  enabled: writeEnabledWithInstances,
  compose: (w, formula) => {
    checkComposition(formula, w.lowering);
    return writeCompose(w, formula);
  },
  lambda: unsupported,
  always: unsupported,
  eventually: unsupported,
  fair: unsupported,
};

function write(w: CodeWriter, formula: Formula, render: Render): string {
  return (writers[formula.op] as Write<Formula>)(w, formula, render);
}

const simpleKinds: ReadonlySet<string> = new Set('constant variable local and or if apply lambda'.split(' '));
const cheapOperators: ReadonlySet<string> = new Set('= # < > <= >= + - -. ~ => <=>'.split(' '));

/** Whether a formula is constant, and more expensive to evaluate than to look up. */
function shouldHoist({ analysis }: CodeWriter, formula: Formula): boolean {
  if (simpleKinds.has(formula.op) || (formula.op === 'builtin' && cheapOperators.has(formula.name)))
    return false;
  // A definition without parameters has its own cache.
  if (formula.op === 'call' && (formula.arguments.length === 0 || formula.definition.inner)) return false;
  return analysis.isConstant(formula);
}

/** Moves a constant formula to a top-level function that evaluates it once, on first use. */
function hoist(w: CodeWriter, formula: Formula): string {
  const name = w.emitted.get(formula) ?? w.fresh('constant');
  if (!w.emitted.has(formula)) {
    w.emitted.set(formula, name);
    const body = w
      .with({ states: topLevelStates })
      .body(constantBody(w, formula, (inner) => write(inner, formula, asValue)));
    w.topLevel.push(`function ${name}() {`, ...body, '}');
  }
  return `${name}()`;
}

/** The `[A]_v` of a property has a fast path that can only accept. Violations and errors come from the original. */
function writeDisjunction(w: CodeWriter, formula: Formula<'and' | 'or'>): string {
  const [action, unchanged] = formula.items;
  const fast =
    w.memo && action?.isActionProperty === true && unchanged !== undefined
      ? cheapConjunctsFirst(action, unchanged, w.lowering)
      : undefined;
  if (fast === undefined) return writeJunction(w, formula);
  const result = w.fresh('b');
  w.push(`let ${result} = false;`);
  w.block('try', () => w.push(`${result} = ${w.boolean(fast)};`));
  w.push('catch {}');
  w.block(`if (!${result})`, () => w.push(`${result} = ${writeJunction(w, formula)};`));
  return result;
}

/** `/\` and `\/`, with short-circuit evaluation from left to right. */
function writeJunction(w: CodeWriter, { op, items }: Formula<'and' | 'or'>): string {
  const isAnd = op === 'and';
  const [first, ...rest] = items;
  if (first === undefined) return String(isAnd);
  let codes = [w.boolean(first)];
  const combined = (): string =>
    codes.length === 1 ? codes.join() : `(${codes.join(isAnd ? ' && ' : ' || ')})`;
  for (const item of rest) {
    const inner = w.with({});
    const text = inner.boolean(item);
    if (inner.out.length === 0) codes.push(text);
    else {
      const result = w.fresh('b');
      w.push(`let ${result} = ${combined()};`);
      w.push(`if (${isAnd ? '' : '!'}${result}) {`, ...inner.out, `${result} = ${text};`, '}');
      codes = [result];
    }
  }
  return combined();
}

/** IF, with `render` applied to both branches. The statements of a branch run only if it is taken. */
export function writeIf(
  w: CodeWriter,
  { condition, consequent, alternative }: Formula<'if'>,
  render: Render,
): string {
  const test = w.boolean(condition);
  const [thenWriter, elseWriter] = [w.with({}), w.with({})];
  const [first, second] = [render(thenWriter, consequent), render(elseWriter, alternative)];
  if (thenWriter.out.length + elseWriter.out.length === 0) return `(${test} ? ${first} : ${second})`;
  const result = w.fresh('t');
  w.push(`let ${result};`, `if (${test}) {`, ...thenWriter.out, `${result} = ${first};`);
  w.push('} else {', ...elseWriter.out, `${result} = ${second};`, '}');
  return result;
}

/** CASE, as a chain of IFs. */
export function writeCase(w: CodeWriter, formula: Formula<'case'>, render: Render): string {
  const { span, other } = formula;
  const [arm, ...arms] = formula.arms;
  if (arm === undefined)
    return w.call('fail', span, `'no CASE condition is TRUE, and there is no OTHER arm'`);
  const alternative = arms.length === 0 && other !== undefined ? other : { ...formula, arms };
  return writeIf(w, { op: 'if', condition: arm.condition, consequent: arm.value, alternative, span }, render);
}

function writeBuiltin(w: CodeWriter, formula: Formula<'builtin'>): string {
  const { name, span } = formula;
  const [first, second] = formula.arguments as [Formula, Formula];
  switch (name) {
    case '~':
      return `!${w.boolean(first)}`;
    case '=>':
      return writeJunction(w, { op: 'or', items: [builtin('~', [first], span), second], span });
    case '<=>':
      return `(${w.boolean(first)} === ${w.boolean(second)})`;
    case '=':
      return w.call('equal', w.value(first), comparedValueCode(w, first, second), span);
    case '#':
      return `!${w.call('equal', w.value(first), w.value(second), span)}`;
    case '\\in':
      return writeIn(w, formula, first, second);
    case '\\notin':
      return `!${writeIn(w, formula, first, second)}`;
    case '\\cup':
    case '\\':
      if (second.op !== 'set' || second.elements.length !== 1) break;
      return cachedCall(w, formula, name === '\\' ? 'removeElement' : 'addElement', [
        w.value(first),
        w.concrete(second.elements[0] as Formula),
      ]);
    case 'UNION':
      if (first.op !== 'set' && first.op !== 'map') break;
      return w.call('unionOfParts', writeElementArray(w, first), span);
    default:
  }
  const operands = formula.arguments.map((argument) => {
    if (argument.op === 'lambda')
      return writeLambda(
        w,
        argument,
        operations.get(name)?.takesPredicates === true ? asBoolean : asConcrete,
      );
    return printingOperators.has(name) ? printableCode(w, argument) : w.value(argument);
  });
  const operation = declareSetOperation(w, formula);
  if (operation !== undefined)
    return cachedByOperands(w, formula, operands, (sets) => `${operation}(${sets.join(', ')})`);
  const run = `run[${JSON.stringify(name)}]`;
  return cachedOperators.has(name) ? cachedCall(w, formula, run, operands) : w.call(run, ...operands, span);
}

/** The pure operators that build or traverse a collection, which takes longer than a cache lookup. */
const cachedOperators: ReadonlySet<string> = new Set(
  '\\cup \\cap \\ \\subseteq SUBSET UNION .. kSubset SetToSeq Seq \\o Append Tail SubSeq :> @@'.split(' '),
);

/**
 * The operators that format their arguments. TLC prints an interval as `a..b`, even if it is reached through a
 * definition.
 */
const printingOperators: ReadonlySet<string> = new Set(['ToString', 'PrintT', 'Print']);

function printableCode(w: CodeWriter, formula: Formula): string {
  let resolved = formula;
  while (
    resolved.op === 'call' &&
    resolved.arguments.length === 0 &&
    !w.analysis.isRecursive(resolved.definition)
  )
    resolved = resolved.definition.body;
  if (resolved.op !== 'builtin' || resolved.name !== '..') return w.value(formula);
  return w.call('interval', ...resolved.arguments.map((end) => w.value(end)), formula.span, '0');
}

/** `x \in S`, without constructing S if it is a literal set or an interval. */
function writeIn(w: CodeWriter, { span }: Formula<'builtin'>, element: Formula, set: Formula): string {
  const value = w.value(element);
  const isShort = set.op === 'set' && set.elements.length <= 4;
  if (set.op === 'set' && set.elements.length > 0 && (isShort || !w.analysis.isConstant(set))) {
    const name = w.temporary(value, 'x');
    return `(${set.elements.map((member) => w.call('equal', name, w.value(member), span)).join(' || ')})`;
  }
  if (set.op === 'builtin' && set.name === '..')
    return w.call('isBetween', value, ...set.arguments.map((end) => w.value(end)), span);
  return w.call('isIn', value, w.value(set), span);
}
