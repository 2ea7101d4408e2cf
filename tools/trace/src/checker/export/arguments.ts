import {
  type Bound,
  type Definition,
  type Expression,
  evaluator,
  type Modules,
  type Occurrence,
  parseModule,
  subexpressions,
} from '@synod/compiler';
import type { OpenedModule } from '@synod/conformance/internal';
import { isTuple, key, SynodError, TlaSet } from '@synod/tla';

/** More choices than these are not choices that a graph would have labels for. */
const most = 10_000;

/** Stands where an occurrence takes its action. */
const mark = 'HereIsTheAction';

/**
 * The arguments with which an action may be taken in one of its ways, as far as the bounds of the `\E` around it are
 * constant sets.
 *
 * @returns TLA+ texts; undefined if what they range over depends on a state, or cannot be told
 */
export async function argumentsOf(
  occurrence: Occurrence,
  spec: OpenedModule,
): Promise<readonly (readonly string[])[] | undefined> {
  if (occurrence.arguments.length === 0) return [[]];
  const step = await parsed(occurrence.step(mark), spec);
  const tuples = step && tuplesText(step, `<<${occurrence.arguments.join(', ')}>>`);
  if (tuples === undefined) return undefined;
  const expression = await parsed(tuples, spec);
  const { formulas, modules } = spec;
  const ofState = mentions(
    modules,
    (inner) => inner.type === 'apply' && (inner.name === "'" || formulas.variables.includes(inner.name)),
  );
  if (expression === undefined || ofState(expression)) return undefined;
  return evaluated(tuples, spec);
}

/** The name of a module that extends the root. */
const outer = 'SynodArguments';

const moduleText = (formula: string, root: string): string =>
  `---- MODULE ${outer} ----\nEXTENDS ${root}\nFormula == ${formula}\n====\n`;

async function parsed(formula: string, { root }: OpenedModule): Promise<Expression | undefined> {
  const { units } = await parseModule(moduleText(formula, root), `${outer}.tla`);
  return units.flatMap((unit) => (unit.type === 'definition' ? [unit.body] : []))[0];
}

async function evaluated(
  formula: string,
  { modules, root, formulas, config }: OpenedModule,
): Promise<readonly (readonly string[])[] | undefined> {
  const module = await parseModule(moduleText(formula, root), `${outer}.tla`);
  try {
    const text = evaluator(new Map([...modules, [outer, module]]), outer, config?.constants ?? {}, config);
    // It depends on no state, so that any will do.
    const state = Object.fromEntries(formulas.variables.map((name) => [name, 0]));
    const value = text.evaluate('Formula', state);
    if (!(value instanceof TlaSet) || value.elements.length > most) return undefined;
    return value.elements.map((tuple) => (isTuple(tuple) ? tuple.map(key) : []));
  } catch (error) {
    // An infinite set, or a constant that has no value here.
    if (error instanceof SynodError) return undefined;
    throw error;
  }
}

/**
 * The set of the values of `tuple` for all choices of what is bound around the mark. Guards count for nothing, nor does
 * what is bound and not used.
 */
function tuplesText(step: Expression, tuple: string): string | undefined {
  if (step.type === 'apply') return step.name === mark ? `{${tuple}}` : undefined;
  if (step.type === 'conjunction') {
    return step.items.map((item) => tuplesText(item, tuple)).find((text) => text !== undefined);
  }
  if (step.type === 'exists') {
    const within = (text: string, { names, span }: Bound): string =>
      uses(text, names) ? `UNION {${text} : ${span.text}}` : text;
    const inner = tuplesText(step.body, tuple);
    return inner && step.bounds.reduceRight(within, inner);
  }
  if (step.type !== 'let') return undefined;
  const inner = tuplesText(step.body, tuple);
  const names = step.definitions.map(({ name }) => name);
  if (inner === undefined || !uses(inner, names)) return inner;
  return `(LET ${step.definitions.map(({ span }) => span.text).join(' ')} IN ${inner})`;
}

function uses(text: string, names: readonly string[]): boolean {
  const words = new Set(text.match(/\w+/g));
  return names.some((name) => words.has(name));
}

/** Whether an expression has something in it, itself or in a definition that it uses. */
export type Mentions = (expression: Expression) => boolean;

/**
 * Looks through the definitions of some modules, each once. A name is looked for in all of them: where two modules define
 * one of a name, both count.
 */
export function mentions(modules: Modules, test: (expression: Expression) => boolean): Mentions {
  const definitions = definitionsOf(modules);
  const known = new Map<string, boolean>();
  const look: Mentions = (expression) => {
    if (test(expression) || subexpressions(expression).some(look)) return true;
    if (expression.type !== 'apply') return false;
    const found = known.get(expression.name);
    if (found !== undefined) return found;
    // While it is being looked through, it adds nothing to itself.
    known.set(expression.name, false);
    const result = (definitions.get(expression.name) ?? []).some(({ body }) => look(body));
    known.set(expression.name, result);
    return result;
  };
  return look;
}

/** Every definition of some modules, by its name. */
export function definitionsOf(modules: Modules): ReadonlyMap<string, readonly Definition[]> {
  const definitions = new Map<string, Definition[]>();
  for (const { units } of modules.values()) {
    for (const unit of units) {
      if (unit.type !== 'definition') continue;
      const others = definitions.get(unit.name);
      if (others === undefined) definitions.set(unit.name, [unit]);
      else others.push(unit);
    }
  }
  return definitions;
}
