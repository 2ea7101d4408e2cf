import { key, SynodError } from '@synod/tla';
import { contains } from '../ir/analysis.js';
import { constant, type Definition, type Formula, type Local } from '../ir/formula.js';
import { inlineCall, substitute } from '../ir/substitute.js';
import { lowerDefinition } from '../lower/expression.js';
import {
  describeFormula,
  isRigid,
  splitImplication,
  splitProperty,
  withUsedDefinitions,
} from '../lower/specification.js';
import { liftDefinition } from '../resolve/link.js';
import { type InstanceContext, newDefinition, type Scope, sourceName } from '../resolve/scope.js';
import { type Queries, singletonOf, tuplesOf, unionOver, type Wrap } from './queries.js';

/** An INSTANCE with its arguments, such as `V(1)`. */
interface Instantiation {
  readonly name: string;
  readonly context: InstanceContext;
  readonly operands: readonly Formula[];
}

/** What a claim requires of each step. */
export interface StepObligation {
  /** Whether the claim allows the step, which it also does if the step stutters. */
  readonly allows: Formula;
  /** The next-state relation of the instance. */
  readonly action: Formula;
  /** The `UNCHANGED v` of its `[Next]_v`. */
  readonly unchanged?: Formula | undefined;
}

/** An abstract specification that the model is claimed to refine. */
export interface Level extends Instantiation {
  /** The properties that make the claim. Empty if only a theorem of another level makes it. */
  readonly properties: Set<string>;
  readonly initial: Formula[];
  readonly steps: StepObligation[];
}

/** A place inside a claim. */
interface Position {
  /** Undefined in a theorem. */
  readonly property: string | undefined;
  readonly wrap: Wrap;
  /** The innermost instance that has been entered. */
  readonly instance?: Instantiation;
  /** Within `[A]_v`, `UNCHANGED v`. */
  readonly unchanged?: Formula;
}

/** A property under `\A` has one level per element, and each is evaluated at every step. */
const maxElements = 16;

/** Finds the instances whose specifications the properties name, and those that their theorems name in turn. */
export class LevelFinder {
  /** One sentence for each part of a property that no level covers. */
  readonly omissions: Set<string> = new Set();
  readonly #levels = new Map<string, Level>();
  readonly #queries: Queries;
  readonly #root: Scope;

  constructor(queries: Queries, root: Scope) {
    this.#queries = queries;
    this.#root = root;
  }

  addProperty(property: string, formula: Formula): void {
    try {
      this.#visit(formula, { property, wrap: (inner) => inner });
    } catch (error) {
      if (!(error instanceof SynodError)) throw error;
      this.omissions.add(`${property} cannot be followed: ${error.message}`);
    }
  }

  /** Returns the levels, each followed by those that its theorems add. */
  finish(): readonly Level[] {
    const withDescendants = (level: Level): readonly Level[] => {
      if (level.steps.length === 0) {
        for (const property of level.properties)
          this.omissions.add(`${property} names ${level.name}, but not its next-state relation.`);
        return [];
      }
      const known = this.#levels.size;
      this.#addTheorems(level);
      return [level, ...[...this.#levels.values()].slice(known).flatMap(withDescendants)];
    };
    return [...this.#levels.values()].flatMap(withDescendants);
  }

  /** Follows each `THEOREM Spec => I!Spec` whose left side has the next-state relation of the level. */
  #addTheorems({ context, operands, steps }: Level): void {
    const { lowering } = this.#queries;
    const relations = new Set(steps.map(({ action }) => calledBy(action)));
    for (const scope of context.scopes.values()) {
      for (const { type, body } of scope.statements) {
        if (type !== 'theorem') continue;
        try {
          const theorem = lowerDefinition(liftDefinition(newDefinition('THEOREM', body), scope), lowering);
          const [premise, conclusion] = splitImplication(inlineCall(theorem, operands, lowering)) ?? [];
          if (premise === undefined || conclusion === undefined) continue;
          const parts = splitProperty({ name: 'the theorem', body: premise }, lowering);
          const [step, second] = parts.steps;
          const relation = step && calledBy(step.action);
          if (relation && relations.has(relation) && second === undefined && parts.always.length === 0)
            this.#visit(conclusion, { property: undefined, wrap: (inner) => inner });
        } catch (error) {
          // Theorems are written for provers, and many cannot be evaluated.
          if (!(error instanceof SynodError)) throw error;
        }
      }
    }
  }

  /** Splits a formula into conjuncts, until each is about one instance. */
  #visit(formula: Formula, position: Position): void {
    const { lowering } = this.#queries;
    const { instance, unchanged, wrap } = position;
    const isTemporal = lowering.facts.isTemporal(formula);
    if (instance !== undefined && !isTemporal) this.#levelOf(instance, position)?.initial.push(wrap(formula));
    else if (instance === undefined && !contains(formula, entersInstance))
      this.#omit(formula, position, 'names no INSTANCE');
    else if (formula.op === 'and') for (const item of formula.items) this.#visit(item, position);
    else if (formula.op === 'let') this.#visit(formula.body, { ...position, wrap: within(formula, wrap) });
    else if (formula.op === 'forall') this.#visitElements(formula, position);
    else if (this.#isInlinable(formula) && !entersInstance(formula))
      this.#visit(inlineCall(formula.definition, formula.arguments, lowering), position);
    else if (unchanged !== undefined) this.#visitAction(formula, position, unchanged);
    else if (this.#isInlinable(formula)) {
      const entered = this.#enter(formula, wrap);
      const body = isTemporal ? inlineCall(formula.definition, formula.arguments, lowering) : formula;
      this.#visit(body, { ...position, instance: entered });
    } else this.#visitAlways(formula, position);
  }

  #visitElements(formula: Formula<'forall' | 'exists'>, position: Position): void {
    const { lowering } = this.#queries;
    const locals = formula.bounds.flatMap((bound) => bound.locals);
    const domain = position.wrap(unionOver(formula, singletonOf(locals, formula)));
    if (!isRigid(domain, lowering)) return this.#omit(formula, position, 'ranges over a set that can change');
    const tuples = tuplesOf(this.#queries.compile(domain), {});
    if (tuples.length > maxElements)
      this.#omit(formula, position, `is followed for only ${maxElements} of its ${tuples.length} elements`);
    for (const tuple of tuples.slice(0, maxElements)) {
      const values = tuple.map(
        (value, index) => [locals[index] as Local, constant(value, formula.span)] as const,
      );
      this.#visit(substitute(formula.body, new Map(values), lowering), position);
    }
  }

  #visitAlways(formula: Formula, position: Position): void {
    const { instance, wrap } = position;
    const [action, unchanged, third] =
      formula.op === 'always' && formula.of.op === 'or' ? formula.of.items : [];
    if (action === undefined || unchanged?.op !== 'unchanged' || third !== undefined)
      this.#omit(formula, position, 'is neither the initial predicate nor the [][Next]_vars of an INSTANCE');
    else if (instance === undefined) this.#visit(action, { ...position, unchanged: wrap(unchanged) });
    else
      this.#addStep(
        instance,
        { ...position, unchanged: wrap(unchanged) },
        wrap(action),
        either([wrap(action), wrap(unchanged)]),
      );
  }

  /** Handles an action outside any instance, such as `UNCHANGED x \/ V(1)!Next`. */
  #visitAction(formula: Formula, position: Position, unchanged: Formula): void {
    const calls = this.#abstractActions(formula, position.wrap);
    const [first] = calls;
    if (first === undefined || calls.some(({ instance }) => instance.name !== first.instance.name))
      return this.#omit(formula, position, 'is not an action of exactly one INSTANCE');
    const action = either(calls.map((item) => item.action));
    this.#addStep(first.instance, position, action, either([unchanged, position.wrap(formula)]));
  }

  #abstractActions(formula: Formula, wrap: Wrap): readonly { instance: Instantiation; action: Formula }[] {
    const { lowering } = this.#queries;
    if (lowering.facts.reads(formula).next.size === 0) return [];
    if (formula.op === 'let') return this.#abstractActions(formula.body, within(formula, wrap));
    if (!this.#isInlinable(formula))
      return branchesOf(formula).flatMap((branch) => this.#abstractActions(branch, wrap));
    if (entersInstance(formula)) return [{ instance: this.#enter(formula, wrap), action: wrap(formula) }];
    return this.#abstractActions(inlineCall(formula.definition, formula.arguments, lowering), wrap);
  }

  #addStep(instance: Instantiation, position: Position, action: Formula, allows: Formula): void {
    const level = this.#levelOf(instance, position);
    // Two theorems may make the same claim.
    if (position.property !== undefined || level?.steps.length === 0)
      level?.steps.push({ action, allows, unchanged: position.unchanged });
  }

  /** Returns undefined if a theorem names a level that a property has already defined. */
  #levelOf(instance: Instantiation, { property }: Position): Level | undefined {
    const id = `${this.#root.context.instances.indexOf(instance.context)} ${instance.name}`;
    const create = (): Level => ({ ...instance, properties: new Set(), initial: [], steps: [] });
    const level = this.#levels.getOrInsertComputed(id, create);
    if (property !== undefined) level.properties.add(property);
    return property === undefined && level.properties.size > 0 ? undefined : level;
  }

  #enter({ enters = [], arguments: all }: Formula<'call'>, wrap: Wrap): Instantiation {
    const context = this.#root.context.instances[enters.at(-1) as number] as InstanceContext;
    const operands = all.slice(0, context.formals.length).map(wrap);
    const texts = operands.map((operand) =>
      operand.op === 'constant' ? key(operand.value) : operand.span.text,
    );
    return { name: instanceName(context, texts), context, operands };
  }

  #isInlinable(formula: Formula): formula is Formula<'call'> {
    return formula.op === 'call' && !this.#queries.lowering.facts.isRecursive(formula.definition);
  }

  #omit(formula: Formula, { property }: Position, reason: string): void {
    if (property === undefined) return;
    const subject = formula.span.text === property ? property : `In ${property}, ${describeFormula(formula)}`;
    this.omissions.add(`${subject} ${reason}.`);
  }
}

export const entersInstance = (formula: Formula): boolean =>
  formula.op === 'call' && formula.enters !== undefined;

const calledBy = (formula: Formula): Definition | undefined =>
  formula.op === 'call' ? formula.definition : undefined;

/** Extends a wrapper by one LET. */
export function within(formula: Formula<'let'>, wrap: Wrap): Wrap {
  return (body) => wrap(withUsedDefinitions(formula, body));
}

export function either(items: readonly Formula[]): Formula {
  const first = items[0] as Formula;
  return items.length === 1 ? first : { op: 'or', items, span: first.span };
}

/** The alternative ways to satisfy an action. */
function branchesOf(formula: Formula): readonly Formula[] {
  if (formula.op === 'or') return formula.items;
  if (formula.op === 'if') return [formula.consequent, formula.alternative];
  return formula.op === 'builtin' && formula.name === '=>' ? formula.arguments.slice(1) : [];
}

/** For example, `V(1)!C`. An unnamed instance has the name of its module. */
function instanceName({ instance, around }: InstanceContext, operands: readonly string[]): string {
  const own = operands.slice(around.context.formals.length);
  const name = sourceName(instance.name ?? instance.module) + (own.length > 0 ? `(${own.join(', ')})` : '');
  if (!('instance' in around.context)) return name;
  const outer = operands.slice(0, operands.length - own.length);
  return `${instanceName(around.context as InstanceContext, outer)}!${name}`;
}
